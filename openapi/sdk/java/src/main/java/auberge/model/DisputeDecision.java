// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The bank's decision of a dispute of an imported payment.
 */
public final class DisputeDecision {
    @JsonProperty("outcome") private DisputeOutcome outcome;

    /**
     * As the bank's dashboard shows it.
     */
    public DisputeOutcome outcome() {
        return outcome;
    }

    /** Sets {@link #outcome()}. */
    public DisputeDecision outcome(DisputeOutcome outcome) {
        this.outcome = outcome;
        return this;
    }
}
