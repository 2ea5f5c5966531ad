// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class FolioEventData {
    @JsonProperty("object") private EventFolio object;

    /**
     * The folio of a reservation, with its new lines.
     */
    public EventFolio object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public FolioEventData object(EventFolio object) {
        this.object = object;
        return this;
    }
}
