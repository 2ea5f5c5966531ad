// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class UpdateHotelParams {
    @JsonProperty("dry_run") private Boolean dryRun;

    /**
     * If true, nothing changes: the response shows the hotel as it would be, and the reservations that would get
     * other taxes
     */
    public Boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public UpdateHotelParams dryRun(boolean dryRun) {
        this.dryRun = dryRun;
        return this;
    }
}
