// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A night on which more rooms of a type are taken than exist.
 */
public final class Overbooking {
    @JsonProperty("date") private LocalDate date;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("rooms_missing") private long roomsMissing;

    /**
     * The date on which the night begins.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public Overbooking date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public Overbooking roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The number of rooms that are missing.
     */
    public long roomsMissing() {
        return roomsMissing;
    }

    /** Sets {@link #roomsMissing()}. */
    public Overbooking roomsMissing(long roomsMissing) {
        this.roomsMissing = roomsMissing;
        return this;
    }
}
