// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How a guest was paid in another way.
 */
public final class RefundSettle {
    @JsonProperty("note") private String note;

    @JsonProperty("payment_method") private String paymentMethod;

    /**
     * For example {@code Bank transfer of 24 November}.
     */
    public String note() {
        return note;
    }

    /** Sets {@link #note()}. */
    public RefundSettle note(String note) {
        this.note = note;
        return this;
    }

    /**
     * The way in which the money went out, for the books: not {@code card}. By default that of a payment at the hotel, or
     * else {@code bank_transfer}.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public RefundSettle paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }
}
