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

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("check_in") private LocalDate checkIn;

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
     * Only with this date of departure, for the statuses {@code in_house} and {@code departed}. By default all that are in house
     * are listed, or those that have departed on the hotel's business date.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public ListStaysParams checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * Only with this check-in date, for the other statuses. By default the hotel's business date.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public ListStaysParams checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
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
