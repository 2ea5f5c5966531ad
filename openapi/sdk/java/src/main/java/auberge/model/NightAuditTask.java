// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A reservation that needs a decision.
 */
public final class NightAuditTask {
    @JsonProperty("kind") private NightAuditTaskKind kind;

    @JsonProperty("reservation_id") private String reservationId;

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
}
