// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The address of a room's own feed.
 */
public final class RoomCalendarLink {
    @JsonProperty("url") private String url;

    /**
     * Secret: it needs no access token. A portal whose feed is read here must get that feed's {@code calendar_url}
     * instead.
     */
    public String url() {
        return url;
    }

    /** Sets {@link #url()}. */
    public RoomCalendarLink url(String url) {
        this.url = url;
        return this;
    }
}
