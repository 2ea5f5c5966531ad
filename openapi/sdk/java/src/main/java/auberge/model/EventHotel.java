// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A hotel, without its details.
 */
public final class EventHotel {
    @JsonProperty("active") private boolean active;

    @JsonProperty("id") private String id;

    @JsonProperty("object") private String object;

    @JsonProperty("reference") private String reference;

    @JsonProperty("test") private boolean test;

    @JsonProperty("version") private long version;

    /**
     * Whether it can be booked.
     */
    public boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public EventHotel active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * Unique among all objects of this server, and the same in each event of the object.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public EventHotel id(String id) {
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
    public EventHotel object(String object) {
        this.object = object;
        return this;
    }

    /**
     * The owner's reference.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public EventHotel reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventHotel test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * The version, as in its {@code ETag}.
     */
    public long version() {
        return version;
    }

    /** Sets {@link #version()}. */
    public EventHotel version(long version) {
        this.version = version;
        return this;
    }
}
