// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A stay in the guest register.
 */
public final class RegisterEntry {
    @JsonProperty("booking_number") private String bookingNumber;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("people") private List<RegisteredPerson> people;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("room_number") private String roomNumber;

    @JsonProperty("stay_id") private String stayId;

    /**
     * Its booking number.
     */
    public String bookingNumber() {
        return bookingNumber;
    }

    /** Sets {@link #bookingNumber()}. */
    public RegisterEntry bookingNumber(String bookingNumber) {
        this.bookingNumber = bookingNumber;
        return this;
    }

    /**
     * The date of arrival.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public RegisterEntry checkIn(LocalDate checkIn) {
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
    public RegisterEntry checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The people in the room.
     */
    public List<RegisteredPerson> people() {
        return people;
    }

    /** Sets {@link #people()}. */
    public RegisterEntry people(List<RegisteredPerson> people) {
        this.people = people;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public RegisterEntry reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The number on the door of its first night. Absent if the stay has no room.
     */
    public String roomNumber() {
        return roomNumber;
    }

    /** Sets {@link #roomNumber()}. */
    public RegisterEntry roomNumber(String roomNumber) {
        this.roomNumber = roomNumber;
        return this;
    }

    /**
     * The stay.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public RegisterEntry stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }
}
