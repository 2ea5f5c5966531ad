// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * One room of a reservation, in a list of the hotel. The members after {@code guest_name} need {@code reservations:read}.
 */
public final class HotelStay {
    @JsonProperty("balance") private Balance balance;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("guest_id") private String guestId;

    @JsonProperty("guest_name") private String guestName;

    @JsonProperty("guests") private Integer guests;

    @JsonProperty("id") private String id;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("room_number") private String roomNumber;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("status") private StayStatus status;

    /**
     * The balance of the whole reservation.
     */
    public Balance balance() {
        return balance;
    }

    /** Sets {@link #balance()}. */
    public HotelStay balance(Balance balance) {
        this.balance = balance;
        return this;
    }

    /**
     * The date of its first night.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public HotelStay checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The day on which its guests leave, or have left.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public HotelStay checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The record of that guest.
     */
    public String guestId() {
        return guestId;
    }

    /** Sets {@link #guestId()}. */
    public HotelStay guestId(String guestId) {
        this.guestId = guestId;
        return this;
    }

    /**
     * Who sleeps there, or else the guest who has booked.
     */
    public String guestName() {
        return guestName;
    }

    /** Sets {@link #guestName()}. */
    public HotelStay guestName(String guestName) {
        this.guestName = guestName;
        return this;
    }

    /**
     * The number of guests, with the children.
     */
    public Integer guests() {
        return guests;
    }

    /** Sets {@link #guests()}. */
    public HotelStay guests(int guests) {
        this.guests = guests;
        return this;
    }

    /**
     * {@code sty_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public HotelStay id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public HotelStay reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The numbered room.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public HotelStay roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }

    /**
     * The number on the door, on the date of the list. Absent if the stay has no room.
     */
    public String roomNumber() {
        return roomNumber;
    }

    /** Sets {@link #roomNumber()}. */
    public HotelStay roomNumber(String roomNumber) {
        this.roomNumber = roomNumber;
        return this;
    }

    /**
     * The type of the room.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public HotelStay roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * Its own status.
     */
    public StayStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public HotelStay status(StayStatus status) {
        this.status = status;
        return this;
    }
}
