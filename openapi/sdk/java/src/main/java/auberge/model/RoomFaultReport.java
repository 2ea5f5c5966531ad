// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Something in a room that needs repair.
 */
public final class RoomFaultReport {
    @JsonProperty("description") private String description;

    /**
     * The description. It identifies the fault in its room.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public RoomFaultReport description(String description) {
        this.description = description;
        return this;
    }
}
