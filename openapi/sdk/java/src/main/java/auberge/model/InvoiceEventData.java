// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class InvoiceEventData {
    @JsonProperty("object") private EventInvoice object;

    /**
     * An invoice or a credit note, without its buyer and its lines.
     */
    public EventInvoice object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public InvoiceEventData object(EventInvoice object) {
        this.object = object;
        return this;
    }
}
