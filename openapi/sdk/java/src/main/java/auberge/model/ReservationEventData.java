// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class ReservationEventData {
    @JsonProperty("object") private EventReservation object;

    /**
     * A reservation, without its guests.
     */
    public EventReservation object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public ReservationEventData object(EventReservation object) {
        this.object = object;
        return this;
    }
}
