// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How much an update of calendars changes. Nights that have its values already do not count.
 */
public final class CalendarUpdateResult {
    @JsonProperty("night_count") private int nightCount;

    @JsonProperty("room_type_count") private int roomTypeCount;

    /**
     * The number of dates on which any value changes.
     */
    public int nightCount() {
        return nightCount;
    }

    /** Sets {@link #nightCount()}. */
    public CalendarUpdateResult nightCount(int nightCount) {
        this.nightCount = nightCount;
        return this;
    }

    /**
     * The number of room types of which any value changes.
     */
    public int roomTypeCount() {
        return roomTypeCount;
    }

    /** Sets {@link #roomTypeCount()}. */
    public CalendarUpdateResult roomTypeCount(int roomTypeCount) {
        this.roomTypeCount = roomTypeCount;
        return this;
    }
}
