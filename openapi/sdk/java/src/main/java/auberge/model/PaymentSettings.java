// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The settings for a card form of your own.
 */
public final class PaymentSettings {
    @JsonProperty("mode") private PaymentsPaymentMode mode;

    @JsonProperty("publishable_key") private String publishableKey;

    /**
     * The bank. Money moves in the mode {@code live} only.
     */
    public PaymentsPaymentMode mode() {
        return mode;
    }

    /** Sets {@link #mode()}. */
    public PaymentSettings mode(PaymentsPaymentMode mode) {
        this.mode = mode;
        return this;
    }

    /**
     * The key with which Stripe.js turns a card into a {@code payment_method}. Present in the modes {@code test} and {@code live}. It
     * is no secret.
     */
    public String publishableKey() {
        return publishableKey;
    }

    /** Sets {@link #publishableKey()}. */
    public PaymentSettings publishableKey(String publishableKey) {
        this.publishableKey = publishableKey;
        return this;
    }
}
