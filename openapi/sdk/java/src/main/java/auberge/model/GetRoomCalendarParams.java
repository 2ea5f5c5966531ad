// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class GetRoomCalendarParams {
    @JsonProperty("feed_id") private String feedId;

    /**
     * The feed of the portal that reads it, as in that feed's {@code calendar_url}
     */
    public String feedId() {
        return feedId;
    }

    /** Sets {@link #feedId()}. */
    public GetRoomCalendarParams feedId(String feedId) {
        this.feedId = feedId;
        return this;
    }
}
