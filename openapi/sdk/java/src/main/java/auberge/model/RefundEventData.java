// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class RefundEventData {
    @JsonProperty("object") private EventRefund object;

    /**
     * A refund.
     */
    public EventRefund object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public RefundEventData object(EventRefund object) {
        this.object = object;
        return this;
    }
}
