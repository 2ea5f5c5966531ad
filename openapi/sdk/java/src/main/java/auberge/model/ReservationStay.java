// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * One room of a reservation.
 */
public final class ReservationStay {
    @JsonProperty("adults") private int adults;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("children") private List<Integer> children;

    @JsonProperty("guest_id") private String guestId;

    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("id") private String id;

    @JsonProperty("nights") private List<StayNight> nights;

    @JsonProperty("rate_plan_name") private String ratePlanName;

    @JsonProperty("room_type_name") private String roomTypeName;

    @JsonProperty("status") private StayStatus status;

    /**
     * The number of adults. The guests of an offer are spread evenly over its rooms.
     */
    public int adults() {
        return adults;
    }

    /** Sets {@link #adults()}. */
    public ReservationStay adults(int adults) {
        this.adults = adults;
        return this;
    }

    /**
     * The date of its first night.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public ReservationStay checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The day after its last night.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public ReservationStay checkOut(LocalDate checkOut) {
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
    public ReservationStay children(List<Integer> children) {
        this.children = children;
        return this;
    }

    /**
     * The record of {@code guest_name} at the hotel, like {@code guest_id} of the reservation.
     */
    public String guestId() {
        return guestId;
    }

    /** Sets {@link #guestId()}. */
    public ReservationStay guestId(String guestId) {
        this.guestId = guestId;
        return this;
    }

    /**
     * Who sleeps there, if that is not the guest who has booked.
     */
    public String guestName() {
        return guestName;
    }

    /** Sets {@link #guestName()}. */
    public ReservationStay guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * {@code sty_…}. A change keeps the ids of the rooms that it keeps.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ReservationStay id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Its nights; after an early departure, the nights stayed. A room that was cancelled alone has none.
     */
    public List<StayNight> nights() {
        return nights;
    }

    /** Sets {@link #nights()}. */
    public ReservationStay nights(List<StayNight> nights) {
        this.nights = nights;
        return this;
    }

    /**
     * The name of the rate plan at the time of booking.
     */
    public String ratePlanName() {
        return ratePlanName;
    }

    /** Sets {@link #ratePlanName()}. */
    public ReservationStay ratePlanName(String ratePlanName) {
        this.ratePlanName = ratePlanName;
        return this;
    }

    /**
     * The name of the room type at the time of booking.
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public ReservationStay roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }

    /**
     * Its own status. That of the reservation follows from those of its stays.
     */
    public StayStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ReservationStay status(StayStatus status) {
        this.status = status;
        return this;
    }
}
