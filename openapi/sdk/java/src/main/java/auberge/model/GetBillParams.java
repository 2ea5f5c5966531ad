// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class GetBillParams {
    @JsonProperty("payer") private String payer;

    /**
     * {@code booker}, which is the default. For staff also the id of a stay, for its guest, or the id of a company
     */
    public String payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public GetBillParams payer(String payer) {
        this.payer = payer;
        return this;
    }
}
