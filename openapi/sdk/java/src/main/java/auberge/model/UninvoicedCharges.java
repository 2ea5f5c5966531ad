// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The charges of a reservation that are on no valid invoice.
 */
public final class UninvoicedCharges {
    @JsonProperty("payers") private List<UninvoicedPayer> payers;

    /**
     * The booker and the guests who have any. The charges of a company are invoiced on its account.
     */
    public List<UninvoicedPayer> payers() {
        return payers;
    }

    /** Sets {@link #payers()}. */
    public UninvoicedCharges payers(List<UninvoicedPayer> payers) {
        this.payers = payers;
        return this;
    }
}
