// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class PaymentEventData {
    @JsonProperty("object") private EventPayment object;

    /**
     * A payment.
     */
    public EventPayment object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public PaymentEventData object(EventPayment object) {
        this.object = object;
        return this;
    }
}
