// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The money that came in one way.
 */
public final class ReportPayments {
    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("received_amount") private long receivedAmount;

    @JsonProperty("refunded_amount") private long refundedAmount;

    /**
     * {@code card}, {@code cash}, {@code card_terminal}, {@code bank_transfer} or {@code paid_elsewhere}.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public ReportPayments paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * The sum of the payments, in minor units.
     */
    public long receivedAmount() {
        return receivedAmount;
    }

    /** Sets {@link #receivedAmount()}. */
    public ReportPayments receivedAmount(long receivedAmount) {
        this.receivedAmount = receivedAmount;
        return this;
    }

    /**
     * The sum of the refunds, in minor units.
     */
    public long refundedAmount() {
        return refundedAmount;
    }

    /** Sets {@link #refundedAmount()}. */
    public ReportPayments refundedAmount(long refundedAmount) {
        this.refundedAmount = refundedAmount;
        return this;
    }
}
