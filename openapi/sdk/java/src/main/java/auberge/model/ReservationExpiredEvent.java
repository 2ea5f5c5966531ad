// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A hold ended without payment.
 */
public final class ReservationExpiredEvent implements Event {
    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("data") private ReservationEventData data;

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
    public ReservationExpiredEvent createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The object after the event.
     */
    public ReservationEventData data() {
        return data;
    }

    /** Sets {@link #data()}. */
    public ReservationExpiredEvent data(ReservationEventData data) {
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
    public ReservationExpiredEvent id(String id) {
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
    public ReservationExpiredEvent test(boolean test) {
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
    public ReservationExpiredEvent type(String type) {
        this.type = type;
        return this;
    }
}
