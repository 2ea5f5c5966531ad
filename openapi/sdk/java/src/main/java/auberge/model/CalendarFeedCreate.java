// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A portal's feed to read.
 */
public final class CalendarFeedCreate {
    @JsonProperty("channel") private String channel;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("url") private String url;

    /**
     * The name of the portal: {@code Airbnb}.
     */
    public String channel() {
        return channel;
    }

    /** Sets {@link #channel()}. */
    public CalendarFeedCreate channel(String channel) {
        this.channel = channel;
        return this;
    }

    /**
     * The room that the portal sells.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public CalendarFeedCreate roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }

    /**
     * The address that the portal shows for the export of its calendar: {@code https://} or {@code webcal://}.
     */
    public String url() {
        return url;
    }

    /** Sets {@link #url()}. */
    public CalendarFeedCreate url(String url) {
        this.url = url;
        return this;
    }
}
