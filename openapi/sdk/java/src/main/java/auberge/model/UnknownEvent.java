// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * An event of a type that this version of the SDK does not know.
 */
public final class UnknownEvent implements Event {
    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("data") private UnknownEventData data;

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
    public UnknownEvent createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The data of an event of an unknown type.
     */
    public UnknownEventData data() {
        return data;
    }

    /** Sets {@link #data()}. */
    public UnknownEvent data(UnknownEventData data) {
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
    public UnknownEvent id(String id) {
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
    public UnknownEvent test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * The type of the event.
     */
    public String type() {
        return type;
    }

    /** Sets {@link #type()}. */
    public UnknownEvent type(String type) {
        this.type = type;
        return this;
    }
}
