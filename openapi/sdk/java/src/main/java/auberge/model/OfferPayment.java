// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * When an offer is paid. Whatever is charged neither now nor later is paid at the hotel.
 */
public final class OfferPayment {
    @JsonProperty("by_transfer") private Boolean byTransfer;

    @JsonProperty("due") private PaymentDue due;

    @JsonProperty("due_now") private Money dueNow;

    @JsonProperty("later") private List<ScheduledCharge> later;

    @JsonProperty("transfer_days") private Integer transferDays;

    /**
     * Present and true if no cards are taken. The hold then has a {@code payment.deposit}, and only awaits its
     * confirmation.
     */
    public Boolean byTransfer() {
        return byTransfer;
    }

    /** Sets {@link #byTransfer()}. */
    public OfferPayment byTransfer(boolean byTransfer) {
        this.byTransfer = byTransfer;
        return this;
    }

    /**
     * The payment or guarantee that confirms the booking; for different rooms, the most that one of them asks for.
     */
    public PaymentDue due() {
        return due;
    }

    /** Sets {@link #due()}. */
    public OfferPayment due(PaymentDue due) {
        this.due = due;
        return this;
    }

    /**
     * The amount that confirms the booking.
     */
    public Money dueNow() {
        return dueNow;
    }

    /** Sets {@link #dueNow()}. */
    public OfferPayment dueNow(Money dueNow) {
        this.dueNow = dueNow;
        return this;
    }

    /**
     * The later charges of the saved card. Omitted if there are none.
     */
    public List<ScheduledCharge> later() {
        return later;
    }

    /** Sets {@link #later()}. */
    public OfferPayment later(List<ScheduledCharge> later) {
        this.later = later;
        return this;
    }

    /**
     * Present if {@code due_now} can be paid by bank transfer instead, within so many days and before the arrival: confirm
     * the hold with {@code by_transfer}.
     */
    public Integer transferDays() {
        return transferDays;
    }

    /** Sets {@link #transferDays()}. */
    public OfferPayment transferDays(int transferDays) {
        this.transferDays = transferDays;
        return this;
    }
}
