// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class ConfigureClusterParams {
    @JsonProperty("dry_run") private Boolean dryRun;

    /**
     * Return the changes without applying them
     */
    public Boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public ConfigureClusterParams dryRun(boolean dryRun) {
        this.dryRun = dryRun;
        return this;
    }
}
