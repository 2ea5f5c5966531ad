// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListStaysParams {
    @JsonProperty("status") private StayStatus status;

    @JsonProperty("room_number") private String roomNumber;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The status; by default {@code in_house}
     */
    public StayStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ListStaysParams status(StayStatus status) {
        this.status = status;
        return this;
    }

    /**
     * Only in the room with this number on its door. Case is ignored.
     */
    public String roomNumber() {
        return roomNumber;
    }

    /** Sets {@link #roomNumber()}. */
    public ListStaysParams roomNumber(String roomNumber) {
        this.roomNumber = roomNumber;
        return this;
    }

    /**
     * The check-out date of stays that are {@code in_house} or {@code departed}, and the check-in date of others. By default,
     * all that are in house are listed, and for other statuses the hotel's business date counts.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public ListStaysParams date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The maximum number of items of the page. If omitted, the page has all items.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListStaysParams limit(int limit) {
        this.limit = limit;
        return this;
    }

    /**
     * The {@code next_cursor} of the previous page. Valid for the same filters and order only.
     */
    public String cursor() {
        return cursor;
    }

    /** Sets {@link #cursor()}. */
    public ListStaysParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
