// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A payment ended without money.
 */
public final class PaymentFailedEvent implements Event {
    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("data") private PaymentEventData data;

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
    public PaymentFailedEvent createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The object after the event.
     */
    public PaymentEventData data() {
        return data;
    }

    /** Sets {@link #data()}. */
    public PaymentFailedEvent data(PaymentEventData data) {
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
    public PaymentFailedEvent id(String id) {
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
    public PaymentFailedEvent test(boolean test) {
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
    public PaymentFailedEvent type(String type) {
        this.type = type;
        return this;
    }
}
