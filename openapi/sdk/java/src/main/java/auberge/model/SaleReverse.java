// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Why a sale is reversed.
 */
public final class SaleReverse {
    @JsonProperty("reason") private String reason;

    /**
     * An erasure keeps it, so it must not name a guest.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public SaleReverse reason(String reason) {
        this.reason = reason;
        return this;
    }
}
