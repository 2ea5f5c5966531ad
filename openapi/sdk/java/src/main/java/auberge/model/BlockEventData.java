// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class BlockEventData {
    @JsonProperty("object") private EventBlock object;

    /**
     * A block, without its name, its code and its rooms.
     */
    public EventBlock object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public BlockEventData object(EventBlock object) {
        this.object = object;
        return this;
    }
}
