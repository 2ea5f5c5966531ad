// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class HotelEventData {
    @JsonProperty("object") private EventHotel object;

    /**
     * A hotel, without its details.
     */
    public EventHotel object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public HotelEventData object(EventHotel object) {
        this.object = object;
        return this;
    }
}
