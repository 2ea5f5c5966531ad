// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A circumstance that did not prevent a request.
 */
public final class ReservationWarning {
    @JsonProperty("code") private ReservationWarningCode code;

    /**
     * Its kind.
     */
    public ReservationWarningCode code() {
        return code;
    }

    /** Sets {@link #code()}. */
    public ReservationWarning code(ReservationWarningCode code) {
        this.code = code;
        return this;
    }
}
