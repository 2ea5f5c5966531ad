// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class CompanyPaymentEventData {
    @JsonProperty("object") private EventCompanyPayment object;

    /**
     * A company's payment, refund or write-off, or the reversal of one.
     */
    public EventCompanyPayment object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public CompanyPaymentEventData object(EventCompanyPayment object) {
        this.object = object;
        return this;
    }
}
