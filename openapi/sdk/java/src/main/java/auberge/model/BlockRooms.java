// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Rooms of one type for some nights, at one rate.
 */
public final class BlockRooms {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("count") private int count;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * The agreed price of a room for each of these nights, for any number of guests, in minor units. Absent: the
     * rate plan's prices.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public BlockRooms amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The first night.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public BlockRooms checkIn(LocalDate checkIn) {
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
    public BlockRooms checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The number of rooms.
     */
    public int count() {
        return count;
    }

    /** Sets {@link #count()}. */
    public BlockRooms count(int count) {
        this.count = count;
        return this;
    }

    /**
     * The rate plan, which can be a private one. Pick-ups have its meals and its terms.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public BlockRooms ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }

    /**
     * The room type of the rate plan.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public BlockRooms roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
