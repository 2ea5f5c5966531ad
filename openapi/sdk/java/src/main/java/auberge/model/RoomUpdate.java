// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Changes. Absent members are unchanged.
 */
public final class RoomUpdate {
    @JsonProperty("number") private String number;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * As on the door. Unique in the hotel.
     */
    public RoomUpdate number(String number) {
        this.number = number;
        return this;
    }

    /**
     * The room type. When it changes, the room's stays get other rooms, and its periods out of order end.
     */
    public RoomUpdate roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
