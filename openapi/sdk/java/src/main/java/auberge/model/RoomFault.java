// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Something in a room that needs repair.
 */
public final class RoomFault {
    @JsonProperty("by") private String by;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("description") private String description;

    @JsonProperty("room_id") private String roomId;

    /**
     * The user or client that reported it.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public RoomFault by(String by) {
        this.by = by;
        return this;
    }

    /**
     * When it was reported.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public RoomFault createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The description. It identifies the fault in its room.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public RoomFault description(String description) {
        this.description = description;
        return this;
    }

    /**
     * The room.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public RoomFault roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }
}
