// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The action to take on a parked row.
 */
public final class ParkedRowRelease {
    @JsonProperty("action") private ReleaseAction action;

    /**
     * The action to take on a parked row.
     */
    public ReleaseAction action() {
        return action;
    }

    /** Sets {@link #action()}. */
    public ParkedRowRelease action(ReleaseAction action) {
        this.action = action;
        return this;
    }
}
