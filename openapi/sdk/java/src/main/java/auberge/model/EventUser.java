// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An account.
 */
public final class EventUser {
    @JsonProperty("id") private String id;

    @JsonProperty("object") private String object;

    @JsonProperty("test") private boolean test;

    /**
     * Unique among all objects of this server, and the same in each event of the object.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public EventUser id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventUser object(String object) {
        this.object = object;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventUser test(boolean test) {
        this.test = test;
        return this;
    }
}
