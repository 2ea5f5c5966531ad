// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * One room of a portal's reservation.
 */
public final class ChannelStay {
    @JsonProperty("adults") private int adults;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("children") private List<Integer> children;

    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("night_amounts") private List<Long> nightAmounts;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("total") private Money total;

    /**
     * The number of adults.
     */
    public int adults() {
        return adults;
    }

    /** Sets {@link #adults()}. */
    public ChannelStay adults(int adults) {
        this.adults = adults;
        return this;
    }

    /**
     * The date of the first night.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public ChannelStay checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The day after the last night, at most 360 nights after the first arrival.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public ChannelStay checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The age of each child.
     */
    public List<Integer> children() {
        return children;
    }

    /** Sets {@link #children()}. */
    public ChannelStay children(List<Integer> children) {
        this.children = children;
        return this;
    }

    /**
     * Who sleeps there, if that is not the guest who has booked.
     */
    public String guestName() {
        return guestName;
    }

    /** Sets {@link #guestName()}. */
    public ChannelStay guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * The price of each night, in the unit of {@code total.amount}. They share the total in this proportion, and by
     * default equally.
     */
    public List<Long> nightAmounts() {
        return nightAmounts;
    }

    /** Sets {@link #nightAmounts()}. */
    public ChannelStay nightAmounts(List<Long> nightAmounts) {
        this.nightAmounts = nightAmounts;
        return this;
    }

    /**
     * The rate plan, for the meals and the cancellation policy. If it is absent or unknown, the first of the room
     * type.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public ChannelStay ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }

    /**
     * The room type. If the hotel has none with this id, staff maps it.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public ChannelStay roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The price of all nights, with all taxes other than those that are paid at the hotel.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public ChannelStay total(Money total) {
        this.total = total;
        return this;
    }
}
