// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The details by which a guest identifies a booking.
 */
public final class ReservationFind {
    @JsonProperty("booking_number") private String bookingNumber;

    @JsonProperty("email") private String email;

    /**
     * The booking number: 8 letters and digits. Spaces, dashes and small letters are accepted.
     */
    public String bookingNumber() {
        return bookingNumber;
    }

    /** Sets {@link #bookingNumber()}. */
    public ReservationFind bookingNumber(String bookingNumber) {
        this.bookingNumber = bookingNumber;
        return this;
    }

    /**
     * The mail address with which it was booked.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public ReservationFind email(String email) {
        this.email = email;
        return this;
    }
}
