// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class UserEventData {
    @JsonProperty("object") private EventUser object;

    /**
     * An account.
     */
    public EventUser object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public UserEventData object(EventUser object) {
        this.object = object;
        return this;
    }
}
