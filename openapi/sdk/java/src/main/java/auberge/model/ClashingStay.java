// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A room as one side of a clash has it.
 */
public final class ClashingStay {
    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("guests") private int guests;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("total") private Money total;

    /**
     * The date of the first night.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public ClashingStay checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The day after the last night.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public ClashingStay checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The number of people, with the children.
     */
    public int guests() {
        return guests;
    }

    /** Sets {@link #guests()}. */
    public ClashingStay guests(int guests) {
        this.guests = guests;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public ClashingStay roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The price of all nights.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public ClashingStay total(Money total) {
        this.total = total;
        return this;
    }
}
