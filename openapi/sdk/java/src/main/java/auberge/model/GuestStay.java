// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A reservation in a guest's profile.
 */
public final class GuestStay {
    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("status") private ReservationStatus status;

    @JsonProperty("total") private Money total;

    /**
     * The date of arrival.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public GuestStay checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The date of departure.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public GuestStay checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public GuestStay reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The status of a reservation in requests and responses.
     */
    public ReservationStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public GuestStay status(ReservationStatus status) {
        this.status = status;
        return this;
    }

    /**
     * The sum of its charges.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public GuestStay total(Money total) {
        this.total = total;
        return this;
    }
}
