// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class BusinessDayEventData {
    @JsonProperty("object") private EventBusinessDay object;

    /**
     * A closed day of the books.
     */
    public EventBusinessDay object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public BusinessDayEventData object(EventBusinessDay object) {
        this.object = object;
        return this;
    }
}
