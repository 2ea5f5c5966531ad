// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Changes to the calendars of a hotel: at most 5,000 updates.
 */
public final class HotelCalendarUpdate {
    @JsonProperty("room_types") private List<RoomTypeCalendarUpdate> roomTypes;

    /**
     * The room types that change.
     */
    public HotelCalendarUpdate roomTypes(List<RoomTypeCalendarUpdate> roomTypes) {
        this.roomTypes = roomTypes;
        return this;
    }
}
