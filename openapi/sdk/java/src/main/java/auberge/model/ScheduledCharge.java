// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A later charge of the saved card. Without a card, the guest is mailed a payment link then.
 */
public final class ScheduledCharge {
    @JsonProperty("amount") private long amount;

    @JsonProperty("at") private Instant at;

    @JsonProperty("currency") private String currency;

    /**
     * The amount, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ScheduledCharge amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * When it is due.
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public ScheduledCharge at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * The currency code (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public ScheduledCharge currency(String currency) {
        this.currency = currency;
        return this;
    }
}
