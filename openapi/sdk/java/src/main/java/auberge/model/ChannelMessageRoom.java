// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The room type of a portal's room.
 */
public final class ChannelMessageRoom {
    @JsonProperty("room_code") private String roomCode;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * That of the problem.
     */
    public String roomCode() {
        return roomCode;
    }

    /** Sets {@link #roomCode()}. */
    public ChannelMessageRoom roomCode(String roomCode) {
        this.roomCode = roomCode;
        return this;
    }

    /**
     * The hotel's room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public ChannelMessageRoom roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
