// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A difference between the bank, payments and reservations.
 */
public final class Finding {
    @JsonProperty("ended_at") private Instant endedAt;

    @JsonProperty("found_at") private Instant foundAt;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("kind") private FindingKind kind;

    @JsonProperty("needs_staff") private boolean needsStaff;

    @JsonProperty("note") private String note;

    @JsonProperty("outcome") private FindingOutcome outcome;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * When it ended. It is listed for another 30 days.
     */
    public Instant endedAt() {
        return endedAt;
    }

    /** Sets {@link #endedAt()}. */
    public Finding endedAt(Instant endedAt) {
        this.endedAt = endedAt;
        return this;
    }

    /**
     * When it was found.
     */
    public Instant foundAt() {
        return foundAt;
    }

    /** Sets {@link #foundAt()}. */
    public Finding foundAt(Instant foundAt) {
        this.foundAt = foundAt;
        return this;
    }

    /**
     * The hotel, if it is known.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public Finding hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * The kind of difference.
     */
    public FindingKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public Finding kind(FindingKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Whether staff has to resolve it. All others are resolved without staff.
     */
    public boolean needsStaff() {
        return needsStaff;
    }

    /** Sets {@link #needsStaff()}. */
    public Finding needsStaff(boolean needsStaff) {
        this.needsStaff = needsStaff;
        return this;
    }

    /**
     * The action that staff took.
     */
    public String note() {
        return note;
    }

    /** Sets {@link #note()}. */
    public Finding note(String note) {
        this.note = note;
        return this;
    }

    /**
     * How it ended; absent while it is open.
     */
    public FindingOutcome outcome() {
        return outcome;
    }

    /** Sets {@link #outcome()}. */
    public Finding outcome(FindingOutcome outcome) {
        this.outcome = outcome;
        return this;
    }

    /**
     * The payment. There is at most one finding of each.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public Finding paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * The reservation that it is for.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public Finding reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
