// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A refund was paid.
 */
public final class RefundSucceededEvent implements Event {
    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("data") private RefundEventData data;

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
    public RefundSucceededEvent createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The object after the event.
     */
    public RefundEventData data() {
        return data;
    }

    /** Sets {@link #data()}. */
    public RefundSucceededEvent data(RefundEventData data) {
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
    public RefundSucceededEvent id(String id) {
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
    public RefundSucceededEvent test(boolean test) {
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
    public RefundSucceededEvent type(String type) {
        this.type = type;
        return this;
    }
}
