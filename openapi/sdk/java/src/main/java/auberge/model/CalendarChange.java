// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * A change of a calendar that was made.
 */
public final class CalendarChange {
    @JsonProperty("at") private Instant at;

    @JsonProperty("by") private String by;

    @JsonProperty("change_number") private long changeNumber;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("room_type_ids") private List<String> roomTypeIds;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("undone") private boolean undone;

    /**
     * When it was made.
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public CalendarChange at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * The user or client that made it.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public CalendarChange by(String by) {
        this.by = by;
        return this;
    }

    /**
     * Counts the changes of the hotel.
     */
    public long changeNumber() {
        return changeNumber;
    }

    /** Sets {@link #changeNumber()}. */
    public CalendarChange changeNumber(long changeNumber) {
        this.changeNumber = changeNumber;
        return this;
    }

    /**
     * The first night.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public CalendarChange from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The room types.
     */
    public List<String> roomTypeIds() {
        return roomTypeIds;
    }

    /** Sets {@link #roomTypeIds()}. */
    public CalendarChange roomTypeIds(List<String> roomTypeIds) {
        this.roomTypeIds = roomTypeIds;
        return this;
    }

    /**
     * The last night, included.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public CalendarChange to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * Whether it was undone.
     */
    public boolean undone() {
        return undone;
    }

    /** Sets {@link #undone()}. */
    public CalendarChange undone(boolean undone) {
        this.undone = undone;
        return this;
    }
}
