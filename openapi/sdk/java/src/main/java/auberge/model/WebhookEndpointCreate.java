// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A webhook endpoint to create.
 */
public final class WebhookEndpointCreate {
    @JsonProperty("description") private String description;

    @JsonProperty("email") private String email;

    @JsonProperty("event_types") private List<String> eventTypes;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("url") private String url;

    /**
     * Your own description.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public WebhookEndpointCreate description(String description) {
        this.description = description;
        return this;
    }

    /**
     * Is notified when the endpoint is disabled because it fails.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public WebhookEndpointCreate email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The types of events to deliver, such as {@code reservation.confirmed}. Without any, all that your token can see. A
     * type or a hotel that it can never see gets 403 with the missing scope.
     */
    public List<String> eventTypes() {
        return eventTypes;
    }

    /** Sets {@link #eventTypes()}. */
    public WebhookEndpointCreate eventTypes(List<String> eventTypes) {
        this.eventTypes = eventTypes;
        return this;
    }

    /**
     * Deliver only events of this hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public WebhookEndpointCreate hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * The URL that events are posted to: {@code https}, at a public address.
     */
    public String url() {
        return url;
    }

    /** Sets {@link #url()}. */
    public WebhookEndpointCreate url(String url) {
        this.url = url;
        return this;
    }
}
