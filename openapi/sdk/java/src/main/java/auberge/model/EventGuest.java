// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The record of a guest, without its details.
 */
public final class EventGuest {
    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("merged_into_id") private String mergedIntoId;

    @JsonProperty("object") private String object;

    @JsonProperty("test") private boolean test;

    @JsonProperty("version") private long version;

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventGuest hotelId(String hotelId) {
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
    public EventGuest id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Of a guest who was a duplicate: the guest who stays.
     */
    public String mergedIntoId() {
        return mergedIntoId;
    }

    /** Sets {@link #mergedIntoId()}. */
    public EventGuest mergedIntoId(String mergedIntoId) {
        this.mergedIntoId = mergedIntoId;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventGuest object(String object) {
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
    public EventGuest test(boolean test) {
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
    public EventGuest version(long version) {
        this.version = version;
        return this;
    }
}
