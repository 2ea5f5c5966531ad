// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The charges of a reservation that are on no invoice.
 */
public final class UninvoicedReservation {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("total") private Balance total;

    /**
     * The date of the first charge.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public UninvoicedReservation from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public UninvoicedReservation reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The date of the last charge.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public UninvoicedReservation to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * Their sum.
     */
    public Balance total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public UninvoicedReservation total(Balance total) {
        this.total = total;
        return this;
    }
}
