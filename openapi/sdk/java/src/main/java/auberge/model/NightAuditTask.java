// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A stay or a reservation that needs a decision.
 */
public final class NightAuditTask {
    @JsonProperty("kind") private NightAuditTaskKind kind;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("stay_id") private String stayId;

    /**
     * The reason.
     */
    public NightAuditTaskKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public NightAuditTask kind(NightAuditTaskKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public NightAuditTask reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The room, from {@code stays} of the reservation. Absent if the task is about all of it.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public NightAuditTask stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }
}
