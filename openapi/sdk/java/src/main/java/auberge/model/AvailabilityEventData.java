// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class AvailabilityEventData {
    @JsonProperty("object") private EventAvailability object;

    /**
     * The rooms of a type that can be sold.
     */
    public EventAvailability object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public AvailabilityEventData object(EventAvailability object) {
        this.object = object;
        return this;
    }
}
