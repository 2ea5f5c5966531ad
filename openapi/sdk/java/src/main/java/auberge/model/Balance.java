// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An amount of money that can be negative.
 */
public final class Balance {
    @JsonProperty("amount") private long amount;

    @JsonProperty("currency") private String currency;

    /**
     * In minor units of the currency. Positive if the guest owes it, and negative if it is owed to the guest.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Balance amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The currency code (ISO 4217), such as {@code EUR}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public Balance currency(String currency) {
        this.currency = currency;
        return this;
    }
}
