// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * What becomes of a line of a file.
 */
public final class ReservationImportLine {
    @JsonProperty("booking_number") private String bookingNumber;

    @JsonProperty("line") private int line;

    @JsonProperty("outcome") private String outcome;

    @JsonProperty("place") private String place;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * The number of that reservation.
     */
    public String bookingNumber() {
        return bookingNumber;
    }

    /** Sets {@link #bookingNumber()}. */
    public ReservationImportLine bookingNumber(String bookingNumber) {
        this.bookingNumber = bookingNumber;
        return this;
    }

    /**
     * The line of the file, from 1. Lines count on through the worksheets that are read.
     */
    public int line() {
        return line;
    }

    /** Sets {@link #line()}. */
    public ReservationImportLine line(int line) {
        this.line = line;
        return this;
    }

    /**
     * {@code new}, {@code known} (the hotel has it already), {@code title} (also a total), {@code skipped} (by {@code values}) or {@code
     * error}.
     */
    public String outcome() {
        return outcome;
    }

    /** Sets {@link #outcome()}. */
    public ReservationImportLine outcome(String outcome) {
        this.outcome = outcome;
        return this;
    }

    /**
     * The line as a person finds it: {@code 3}, or {@code 3 (Q2)} if several worksheets are read.
     */
    public String place() {
        return place;
    }

    /** Sets {@link #place()}. */
    public ReservationImportLine place(String place) {
        this.place = place;
        return this;
    }

    /**
     * Its reservation; the first, if it becomes several. A new one has none until it is imported.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public ReservationImportLine reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
