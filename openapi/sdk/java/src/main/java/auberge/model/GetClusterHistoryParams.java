// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Query parameters.
 */
public final class GetClusterHistoryParams {
    @JsonProperty("since") private Instant since;

    @JsonProperty("step_seconds") private Integer stepSeconds;

    /**
     * Only samples from this instant on
     */
    public Instant since() {
        return since;
    }

    /** Sets {@link #since()}. */
    public GetClusterHistoryParams since(Instant since) {
        this.since = since;
        return this;
    }

    /**
     * Seconds that one sample is for. Of several measurements, it has the average of the rates, and otherwise the
     * worst
     */
    public Integer stepSeconds() {
        return stepSeconds;
    }

    /** Sets {@link #stepSeconds()}. */
    public GetClusterHistoryParams stepSeconds(int stepSeconds) {
        this.stepSeconds = stepSeconds;
        return this;
    }
}
