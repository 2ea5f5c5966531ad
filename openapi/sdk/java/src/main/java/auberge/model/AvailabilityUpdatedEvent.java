// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * The number of rooms for sale changed on some nights.
 */
public final class AvailabilityUpdatedEvent implements Event {
    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("data") private AvailabilityEventData data;

    @JsonProperty("id") private String id;

    @JsonProperty("test") private boolean test;

    @JsonProperty("type") private String type;

    /**
     * When it happened.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public AvailabilityUpdatedEvent createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The object after the event.
     */
    public AvailabilityEventData data() {
        return data;
    }

    /** Sets {@link #data()}. */
    public AvailabilityUpdatedEvent data(AvailabilityEventData data) {
        this.data = data;
        return this;
    }

    /**
     * An event may be delivered more than once, always with the same id. Ids grow with time.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public AvailabilityUpdatedEvent id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Whether it is about a test, such as a booking that was made with a test bank.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public AvailabilityUpdatedEvent test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * The event type.
     */
    public String type() {
        return type;
    }

    /** Sets {@link #type()}. */
    public AvailabilityUpdatedEvent type(String type) {
        this.type = type;
        return this;
    }
}
