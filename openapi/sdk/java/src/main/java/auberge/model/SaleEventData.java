// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class SaleEventData {
    @JsonProperty("object") private EventSale object;

    /**
     * A sale without a booking.
     */
    public EventSale object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public SaleEventData object(EventSale object) {
        this.object = object;
        return this;
    }
}
