// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class StayEventData {
    @JsonProperty("object") private EventStay object;

    /**
     * One room of a reservation, with its doors, and without its guests and amounts.
     */
    public EventStay object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public StayEventData object(EventStay object) {
        this.object = object;
        return this;
    }
}
