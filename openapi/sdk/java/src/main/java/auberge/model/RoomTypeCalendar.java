// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The nights of a room type.
 */
public final class RoomTypeCalendar {
    @JsonProperty("nights") private List<CalendarNight> nights;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * One for each night.
     */
    public List<CalendarNight> nights() {
        return nights;
    }

    /** Sets {@link #nights()}. */
    public RoomTypeCalendar nights(List<CalendarNight> nights) {
        this.nights = nights;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public RoomTypeCalendar roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
