// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class WebhookEndpointEventData {
    @JsonProperty("object") private EventWebhookEndpoint object;

    /**
     * A webhook endpoint.
     */
    public EventWebhookEndpoint object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public WebhookEndpointEventData object(EventWebhookEndpoint object) {
        this.object = object;
        return this;
    }
}
