// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The proof of a guest's email address, and the choice of a transfer.
 */
public final class ReservationConfirm {
    @JsonProperty("by_transfer") private Boolean byTransfer;

    @JsonProperty("email_code") private String emailCode;

    /**
     * Whether the guest pays the amount that is due now by bank transfer: see {@code payment.transfer_days} of the offer.
     * The reservation then has a {@code payment.deposit}, and counts as unpaid for the limits until that has arrived.
     */
    public Boolean byTransfer() {
        return byTransfer;
    }

    /** Sets {@link #byTransfer()}. */
    public ReservationConfirm byTransfer(boolean byTransfer) {
        this.byTransfer = byTransfer;
        return this;
    }

    /**
     * The six digits that the guest was mailed.
     */
    public String emailCode() {
        return emailCode;
    }

    /** Sets {@link #emailCode()}. */
    public ReservationConfirm emailCode(String emailCode) {
        this.emailCode = emailCode;
        return this;
    }
}
