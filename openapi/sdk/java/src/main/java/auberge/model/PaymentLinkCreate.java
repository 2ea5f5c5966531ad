// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A payment link to mail.
 */
public final class PaymentLinkCreate {
    @JsonProperty("amount") private Long amount;

    /**
     * In minor units. By default the amount that was requested before, or the unpaid deposit, or else all that is
     * due without {@code taxes_at_hotel}.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public PaymentLinkCreate amount(long amount) {
        this.amount = amount;
        return this;
    }
}
