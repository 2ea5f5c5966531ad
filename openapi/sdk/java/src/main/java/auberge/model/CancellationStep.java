// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A later cancellation fee.
 */
public final class CancellationStep {
    @JsonProperty("begins_at") private Instant beginsAt;

    @JsonProperty("fee") private Money fee;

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
    public Money fee() {
        return fee;
    }

    /** Sets {@link #fee()}. */
    public CancellationStep fee(Money fee) {
        this.fee = fee;
        return this;
    }
}
