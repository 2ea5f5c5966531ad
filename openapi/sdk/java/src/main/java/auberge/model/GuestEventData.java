// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class GuestEventData {
    @JsonProperty("object") private EventGuest object;

    /**
     * The record of a guest, without its details.
     */
    public EventGuest object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public GuestEventData object(EventGuest object) {
        this.object = object;
        return this;
    }
}
