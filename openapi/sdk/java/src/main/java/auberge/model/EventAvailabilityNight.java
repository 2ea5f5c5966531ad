// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The rooms that can be sold on a night.
 */
public final class EventAvailabilityNight {
    @JsonProperty("date") private LocalDate date;

    @JsonProperty("rooms_left") private int roomsLeft;

    /**
     * The date on which the night begins.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public EventAvailabilityNight date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The number of rooms; 0 while the night is not sold.
     */
    public int roomsLeft() {
        return roomsLeft;
    }

    /** Sets {@link #roomsLeft()}. */
    public EventAvailabilityNight roomsLeft(int roomsLeft) {
        this.roomsLeft = roomsLeft;
        return this;
    }
}
