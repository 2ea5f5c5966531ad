// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A reservation that would get other taxes.
 */
public final class TaxChangeReservation {
    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("difference") private Balance difference;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * The day of arrival.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public TaxChangeReservation checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The change in its charges.
     */
    public Balance difference() {
        return difference;
    }

    /** Sets {@link #difference()}. */
    public TaxChangeReservation difference(Balance difference) {
        this.difference = difference;
        return this;
    }

    /**
     * Its id.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public TaxChangeReservation reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
