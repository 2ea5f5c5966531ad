// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class FeedEventData {
    @JsonProperty("object") private EventFeed object;

    /**
     * A gap in the feed.
     */
    public EventFeed object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public FeedEventData object(EventFeed object) {
        this.object = object;
        return this;
    }
}
