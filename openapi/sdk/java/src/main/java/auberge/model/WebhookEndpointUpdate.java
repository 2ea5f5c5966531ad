// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class WebhookEndpointUpdate {
    @JsonProperty("description") private Optional<String> description;

    @JsonProperty("email") private String email;

    @JsonProperty("event_types") private List<String> eventTypes;

    @JsonProperty("hotel_id") private Optional<String> hotelId;

    @JsonProperty("status") private WebhookEndpointStatus status;

    @JsonProperty("url") private String url;

    /**
     * Your own description.
     */
    public WebhookEndpointUpdate description(String description) {
        this.description = Optional.ofNullable(description);
        return this;
    }

    /**
     * Is notified when the endpoint is disabled because it fails.
     */
    public WebhookEndpointUpdate email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The types of events to deliver, such as {@code reservation.confirmed}. Without any, all that your token can see. A
     * type or a hotel that it can never see gets 403 with the missing scope.
     */
    public WebhookEndpointUpdate eventTypes(List<String> eventTypes) {
        this.eventTypes = eventTypes;
        return this;
    }

    /**
     * Deliver only events of this hotel.
     */
    public WebhookEndpointUpdate hotelId(String hotelId) {
        this.hotelId = Optional.ofNullable(hotelId);
        return this;
    }

    /**
     * {@code enabled} delivers all events since the endpoint was disabled, then the new ones.
     */
    public WebhookEndpointUpdate status(WebhookEndpointStatus status) {
        this.status = status;
        return this;
    }

    /**
     * The URL that events are posted to: {@code https}, at a public address.
     */
    public WebhookEndpointUpdate url(String url) {
        this.url = url;
        return this;
    }
}
