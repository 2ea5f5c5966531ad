// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class RatesEventData {
    @JsonProperty("object") private EventRates object;

    /**
     * The prices and restrictions of a room type.
     */
    public EventRates object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public RatesEventData object(EventRates object) {
        this.object = object;
        return this;
    }
}
