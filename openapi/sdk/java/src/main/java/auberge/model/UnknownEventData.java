// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The data of an event of an unknown type.
 */
public final class UnknownEventData {
    @JsonProperty("object") private Object object;

    /**
     * The object after the event, as it was sent.
     */
    public Object object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public UnknownEventData object(Object object) {
        this.object = object;
        return this;
    }
}
