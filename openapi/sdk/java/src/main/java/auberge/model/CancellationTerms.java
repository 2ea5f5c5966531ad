// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * The cancellation terms.
 */
public final class CancellationTerms {
    @JsonProperty("cancellable_until") private Instant cancellableUntil;

    @JsonProperty("fee") private Money fee;

    @JsonProperty("free_until") private Instant freeUntil;

    @JsonProperty("steps") private List<CancellationStep> steps;

    /**
     * Guests and partners can cancel until this instant, the end of the check-in day at the hotel.
     */
    public Instant cancellableUntil() {
        return cancellableUntil;
    }

    /** Sets {@link #cancellableUntil()}. */
    public CancellationTerms cancellableUntil(Instant cancellableUntil) {
        this.cancellableUntil = cancellableUntil;
        return this;
    }

    /**
     * The cancellation fee after that.
     */
    public Money fee() {
        return fee;
    }

    /** Sets {@link #fee()}. */
    public CancellationTerms fee(Money fee) {
        this.fee = fee;
        return this;
    }

    /**
     * Cancellation is free until this instant; null: never free.
     */
    public Instant freeUntil() {
        return freeUntil;
    }

    /** Sets {@link #freeUntil()}. */
    public CancellationTerms freeUntil(Instant freeUntil) {
        this.freeUntil = freeUntil;
        return this;
    }

    /**
     * Higher fees that begin later, the earliest first. Omitted if there are none.
     */
    public List<CancellationStep> steps() {
        return steps;
    }

    /** Sets {@link #steps()}. */
    public CancellationTerms steps(List<CancellationStep> steps) {
        this.steps = steps;
        return this;
    }
}
