// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The room for a stay.
 */
public final class RoomAssignment {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("room_id") private String roomId;

    /**
     * The first night in this room, for a move during the stay. By default the first night that is not over.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public RoomAssignment from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The room. One of another type is an upgrade at the same price.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public RoomAssignment roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }
}
