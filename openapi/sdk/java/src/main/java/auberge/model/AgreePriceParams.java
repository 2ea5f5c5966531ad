// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class AgreePriceParams {
    @JsonProperty("dry_run") private Boolean dryRun;

    /**
     * If true, nothing changes: the response shows the difference
     */
    public Boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public AgreePriceParams dryRun(boolean dryRun) {
        this.dryRun = dryRun;
        return this;
    }
}
