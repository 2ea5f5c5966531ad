// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Why a cancellation is taken back.
 */
public final class ReservationReinstate {
    @JsonProperty("reason") private String reason;

    /**
     * It is kept as a note for staff.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public ReservationReinstate reason(String reason) {
        this.reason = reason;
        return this;
    }
}
