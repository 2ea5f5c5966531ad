// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Consecutive nights on which a portal's calendar feed has closed a room.
 */
public final class Closure {
    @JsonProperty("channel") private String channel;

    @JsonProperty("feed_id") private String feedId;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("to") private LocalDate to;

    /**
     * The name of the portal.
     */
    public String channel() {
        return channel;
    }

    /** Sets {@link #channel()}. */
    public Closure channel(String channel) {
        this.channel = channel;
        return this;
    }

    /**
     * The feed.
     */
    public String feedId() {
        return feedId;
    }

    /** Sets {@link #feedId()}. */
    public Closure feedId(String feedId) {
        this.feedId = feedId;
        return this;
    }

    /**
     * The first night.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public Closure from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The room.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public Closure roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }

    /**
     * The last night, included.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public Closure to(LocalDate to) {
        this.to = to;
        return this;
    }
}
