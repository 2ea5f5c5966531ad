// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class SetHotelCalendarParams {
    @JsonProperty("dry_run") private Boolean dryRun;

    /**
     * If true, nothing changes: the response is the result that the update would have
     */
    public Boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public SetHotelCalendarParams dryRun(boolean dryRun) {
        this.dryRun = dryRun;
        return this;
    }
}
