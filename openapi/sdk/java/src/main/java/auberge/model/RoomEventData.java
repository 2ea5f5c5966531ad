// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class RoomEventData {
    @JsonProperty("object") private EventRoom object;

    /**
     * A numbered room.
     */
    public EventRoom object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public RoomEventData object(EventRoom object) {
        this.object = object;
        return this;
    }
}
