// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The takings of a day by one method.
 */
public final class CashDayMethod {
    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("received_amount") private long receivedAmount;

    @JsonProperty("refunded_amount") private long refundedAmount;

    /**
     * The method, as in reports.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public CashDayMethod paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * The payments, in minor units.
     */
    public long receivedAmount() {
        return receivedAmount;
    }

    /** Sets {@link #receivedAmount()}. */
    public CashDayMethod receivedAmount(long receivedAmount) {
        this.receivedAmount = receivedAmount;
        return this;
    }

    /**
     * The refunds, in minor units.
     */
    public long refundedAmount() {
        return refundedAmount;
    }

    /** Sets {@link #refundedAmount()}. */
    public CashDayMethod refundedAmount(long refundedAmount) {
        this.refundedAmount = refundedAmount;
        return this;
    }
}
