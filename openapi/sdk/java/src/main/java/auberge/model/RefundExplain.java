// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The meaning of a refund that was made in the bank's dashboard.
 */
public final class RefundExplain {
    @JsonProperty("beyond_credit") private BeyondCredit beyondCredit;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("reason") private String reason;

    /**
     * {@code discount} lowers the charges by the refund. With {@code due_again}, the payer owes it.
     */
    public BeyondCredit beyondCredit() {
        return beyondCredit;
    }

    /** Sets {@link #beyondCredit()}. */
    public RefundExplain beyondCredit(BeyondCredit beyondCredit) {
        this.beyondCredit = beyondCredit;
        return this;
    }

    /**
     * One of the reservation's {@code unexplained_refunds}.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public RefundExplain paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * Only staff reads it, and it is erased with the guest.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public RefundExplain reason(String reason) {
        this.reason = reason;
        return this;
    }
}
