// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A later charge of the saved card. Without a card, the guest is mailed a payment link then.
 */
public final class ScheduledCharge {
    @JsonProperty("amount") private Money amount;

    @JsonProperty("at") private Instant at;

    /**
     * An amount of money.
     */
    public Money amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ScheduledCharge amount(Money amount) {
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
}
