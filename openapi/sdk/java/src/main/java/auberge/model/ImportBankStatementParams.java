// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class ImportBankStatementParams {
    @JsonProperty("dry_run") private Boolean dryRun;

    /**
     * If true, nothing changes: the response has the matches
     */
    public Boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public ImportBankStatementParams dryRun(boolean dryRun) {
        this.dryRun = dryRun;
        return this;
    }
}
