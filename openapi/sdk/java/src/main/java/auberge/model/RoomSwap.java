// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The new rooms of two stays. Both are named, so that a repeat does not swap them back.
 */
public final class RoomSwap {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("other_from") private LocalDate otherFrom;

    @JsonProperty("other_room_id") private String otherRoomId;

    @JsonProperty("other_stay_id") private String otherStayId;

    @JsonProperty("room_id") private String roomId;

    /**
     * Its first night there. By default the first that is not over.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public RoomSwap from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * Its first night there. By default the first that is not over.
     */
    public LocalDate otherFrom() {
        return otherFrom;
    }

    /** Sets {@link #otherFrom()}. */
    public RoomSwap otherFrom(LocalDate otherFrom) {
        this.otherFrom = otherFrom;
        return this;
    }

    /**
     * The new room of the other stay.
     */
    public String otherRoomId() {
        return otherRoomId;
    }

    /** Sets {@link #otherRoomId()}. */
    public RoomSwap otherRoomId(String otherRoomId) {
        this.otherRoomId = otherRoomId;
        return this;
    }

    /**
     * The stay that gives up that room.
     */
    public String otherStayId() {
        return otherStayId;
    }

    /** Sets {@link #otherStayId()}. */
    public RoomSwap otherStayId(String otherStayId) {
        this.otherStayId = otherStayId;
        return this;
    }

    /**
     * The new room of this stay.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public RoomSwap roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }
}
