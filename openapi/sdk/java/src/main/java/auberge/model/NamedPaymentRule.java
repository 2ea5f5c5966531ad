// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Payment terms that rate plans choose by their name.
 */
public final class NamedPaymentRule {
    @JsonProperty("name") private String name;

    @JsonProperty("payment") private PaymentRule payment;

    /**
     * Unique within the hotel. Guests do not see it.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public NamedPaymentRule name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The terms.
     */
    public PaymentRule payment() {
        return payment;
    }

    /** Sets {@link #payment()}. */
    public NamedPaymentRule payment(PaymentRule payment) {
        this.payment = payment;
        return this;
    }
}
