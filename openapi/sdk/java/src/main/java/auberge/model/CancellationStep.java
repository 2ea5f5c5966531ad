// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A later cancellation fee.
 */
public final class CancellationStep {
    @JsonProperty("begins_at") private Instant beginsAt;

    @JsonProperty("penalty") private Money penalty;

    /**
     * The fee applies after this instant.
     */
    public Instant beginsAt() {
        return beginsAt;
    }

    /** Sets {@link #beginsAt()}. */
    public CancellationStep beginsAt(Instant beginsAt) {
        this.beginsAt = beginsAt;
        return this;
    }

    /**
     * The fee for all rooms.
     */
    public Money penalty() {
        return penalty;
    }

    /** Sets {@link #penalty()}. */
    public CancellationStep penalty(Money penalty) {
        this.penalty = penalty;
        return this;
    }
}
