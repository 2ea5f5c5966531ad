// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A room to add.
 */
public final class RoomCreate {
    @JsonProperty("number") private String number;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * As on the door. Unique in the hotel.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public RoomCreate number(String number) {
        this.number = number;
        return this;
    }

    /**
     * The room type. When it changes, the room's stays get other rooms, and its periods out of order end.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public RoomCreate roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
