// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The reason for a correction.
 */
public final class CorrectionReason {
    @JsonProperty("reason") private String reason;

    /**
     * Only staff reads it, and it is erased with the guest.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public CorrectionReason reason(String reason) {
        this.reason = reason;
        return this;
    }
}
