// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class ImportReservationRecordsParams {
    @JsonProperty("dry_run") private Boolean dryRun;

    /**
     * If true, they are only checked
     */
    public Boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public ImportReservationRecordsParams dryRun(boolean dryRun) {
        this.dryRun = dryRun;
        return this;
    }
}
