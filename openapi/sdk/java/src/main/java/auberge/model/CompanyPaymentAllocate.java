// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The invoices to settle.
 */
public final class CompanyPaymentAllocate {
    @JsonProperty("invoice_ids") private List<String> invoiceIds;

    /**
     * In this order; by default all that are open, the oldest first.
     */
    public List<String> invoiceIds() {
        return invoiceIds;
    }

    /** Sets {@link #invoiceIds()}. */
    public CompanyPaymentAllocate invoiceIds(List<String> invoiceIds) {
        this.invoiceIds = invoiceIds;
        return this;
    }
}
