// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class UpdateRatePlanParams {
    @JsonProperty("dry_run") private Boolean dryRun;

    /**
     * If true, nothing changes: the response shows the rate plan as it would be
     */
    public Boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public UpdateRatePlanParams dryRun(boolean dryRun) {
        this.dryRun = dryRun;
        return this;
    }
}
