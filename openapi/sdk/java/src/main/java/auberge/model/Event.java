// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * An event.
 */
public final class Event {
    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("data") private EventData data;

    @JsonProperty("id") private String id;

    @JsonProperty("type") private String type;

    /**
     * When it happened.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public Event createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The object.
     */
    public EventData data() {
        return data;
    }

    /** Sets {@link #data()}. */
    public Event data(EventData data) {
        this.data = data;
        return this;
    }

    /**
     * {@code evt_…}. An event may be delivered more than once, always with the same id. Ids grow with time.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Event id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The event type, such as {@code reservation.confirmed}. More types will be added: ignore any that you do not
     * recognise.
     */
    public String type() {
        return type;
    }

    /** Sets {@link #type()}. */
    public Event type(String type) {
        this.type = type;
        return this;
    }
}
