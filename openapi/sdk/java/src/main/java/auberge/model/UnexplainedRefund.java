// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The part of a payment's refunds for which staff has not yet chosen between a discount and a debt.
 */
public final class UnexplainedRefund {
    @JsonProperty("amount") private long amount;

    @JsonProperty("currency") private String currency;

    @JsonProperty("payment_id") private String paymentId;

    /**
     * The part, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public UnexplainedRefund amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The currency code (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public UnexplainedRefund currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The payment.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public UnexplainedRefund paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }
}
