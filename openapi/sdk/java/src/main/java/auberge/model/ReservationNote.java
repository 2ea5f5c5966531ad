// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A note for colleagues.
 */
public final class ReservationNote {
    @JsonProperty("at") private Instant at;

    @JsonProperty("by") private String by;

    @JsonProperty("id") private String id;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("text") private String text;

    /**
     * When it was written.
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public ReservationNote at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * The user or client that wrote it.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public ReservationNote by(String by) {
        this.by = by;
        return this;
    }

    /**
     * Identifies it within the reservation.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ReservationNote id(String id) {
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
    public ReservationNote reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The note.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public ReservationNote text(String text) {
        this.text = text;
        return this;
    }
}
