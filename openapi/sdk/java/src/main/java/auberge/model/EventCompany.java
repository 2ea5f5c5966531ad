// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A company, without its details.
 */
public final class EventCompany {
    @JsonProperty("active") private boolean active;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("object") private String object;

    @JsonProperty("test") private boolean test;

    @JsonProperty("version") private long version;

    /**
     * Whether it can get new reservations.
     */
    public boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public EventCompany active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventCompany hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * Unique among all objects of this server, and the same in each event of the object.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public EventCompany id(String id) {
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
    public EventCompany object(String object) {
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
    public EventCompany test(boolean test) {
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
    public EventCompany version(long version) {
        this.version = version;
        return this;
    }
}
