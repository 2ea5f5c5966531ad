// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Changes to the calendar of a room type, within 732 nights.
 */
public final class RoomTypeCalendarUpdate {
    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("updates") private List<CalendarUpdate> updates;

    /**
     * The room type.
     */
    public RoomTypeCalendarUpdate roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * Where they overlap, the later one applies.
     */
    public RoomTypeCalendarUpdate updates(List<CalendarUpdate> updates) {
        this.updates = updates;
        return this;
    }
}
