// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A matter to check at a portal. A feed has at most one of each kind.
 */
public final class CalendarFeedTask {
    @JsonProperty("feed_id") private String feedId;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("kind") private CalendarFeedTaskKind kind;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("to") private LocalDate to;

    /**
     * The feed.
     */
    public String feedId() {
        return feedId;
    }

    /** Sets {@link #feedId()}. */
    public CalendarFeedTask feedId(String feedId) {
        this.feedId = feedId;
        return this;
    }

    /**
     * The first affected night. Absent if the task is about the whole feed.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public CalendarFeedTask from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The reason.
     */
    public CalendarFeedTaskKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public CalendarFeedTask kind(CalendarFeedTaskKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Its room.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public CalendarFeedTask roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }

    /**
     * The last affected night.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public CalendarFeedTask to(LocalDate to) {
        this.to = to;
        return this;
    }
}
