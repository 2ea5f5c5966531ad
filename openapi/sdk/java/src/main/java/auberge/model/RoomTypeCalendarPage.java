// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One page of a list.
 */
public final class RoomTypeCalendarPage {
    @JsonProperty("items") private List<RoomTypeCalendar> items;

    @JsonProperty("next_cursor") private String nextCursor;

    /**
     * The items of this page.
     */
    public List<RoomTypeCalendar> items() {
        return items;
    }

    /** Sets {@link #items()}. */
    public RoomTypeCalendarPage items(List<RoomTypeCalendar> items) {
        this.items = items;
        return this;
    }

    /**
     * The cursor of the next page; null after the last page.
     */
    public String nextCursor() {
        return nextCursor;
    }

    /** Sets {@link #nextCursor()}. */
    public RoomTypeCalendarPage nextCursor(String nextCursor) {
        this.nextCursor = nextCursor;
        return this;
    }
}
