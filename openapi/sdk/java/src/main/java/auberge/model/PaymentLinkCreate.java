// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A payment link to mail.
 */
public final class PaymentLinkCreate {
    @JsonProperty("amount") private Money amount;

    /**
     * By default the amount that was requested before, or the unpaid deposit, or else all that is due without
     * {@code taxes_at_hotel}.
     */
    public Money amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public PaymentLinkCreate amount(Money amount) {
        this.amount = amount;
        return this;
    }
}
