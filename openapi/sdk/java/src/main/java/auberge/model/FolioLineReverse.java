// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Why a line is reversed.
 */
public final class FolioLineReverse {
    @JsonProperty("reason") private String reason;

    /**
     * Only staff reads it, and it is erased with the guest.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public FolioLineReverse reason(String reason) {
        this.reason = reason;
        return this;
    }
}
