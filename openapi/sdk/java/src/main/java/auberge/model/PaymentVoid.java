// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Why a payment is voided.
 */
public final class PaymentVoid {
    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("reason") private String reason;

    /**
     * The right method, if only that was wrong: not {@code card}. A new payment with the same amount, payer, invoice and
     * value date then takes this one's place, and gets a receipt of its own.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public PaymentVoid paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * The reason, for staff.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public PaymentVoid reason(String reason) {
        this.reason = reason;
        return this;
    }
}
