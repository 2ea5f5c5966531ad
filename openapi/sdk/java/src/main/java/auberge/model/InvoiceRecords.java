// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Invoices and credit notes of an export.
 */
public final class InvoiceRecords {
    @JsonProperty("items") private List<InvoiceRecord> items;

    /**
     * The oldest first. They are imported all or none.
     */
    public List<InvoiceRecord> items() {
        return items;
    }

    /** Sets {@link #items()}. */
    public InvoiceRecords items(List<InvoiceRecord> items) {
        this.items = items;
        return this;
    }
}
