// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Data that an erasure leaves.
 */
public final class PrivacyKept {
    @JsonProperty("description") private String description;

    @JsonProperty("guest_id") private String guestId;

    @JsonProperty("kind") private PrivacyKeptKind kind;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("until") private LocalDate until;

    /**
     * The data, and why it stays
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public PrivacyKept description(String description) {
        this.description = description;
        return this;
    }

    /**
     * The guest record that stays
     */
    public String guestId() {
        return guestId;
    }

    /** Sets {@link #guestId()}. */
    public PrivacyKept guestId(String guestId) {
        this.guestId = guestId;
        return this;
    }

    /**
     * The kind of data that an erasure leaves.
     */
    public PrivacyKeptKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public PrivacyKept kind(PrivacyKeptKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The reservation that it belongs to
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public PrivacyKept reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The last day on which it is kept. Absent if there is none
     */
    public LocalDate until() {
        return until;
    }

    /** Sets {@link #until()}. */
    public PrivacyKept until(LocalDate until) {
        this.until = until;
        return this;
    }
}
