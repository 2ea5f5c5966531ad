// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A numbered room.
 */
public final class EventRoom {
    @JsonProperty("condition") private String condition;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("number") private String number;

    @JsonProperty("object") private String object;

    @JsonProperty("outages") private List<EventOutage> outages;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("test") private boolean test;

    @JsonProperty("updated_at") private Instant updatedAt;

    @JsonProperty("version") private long version;

    /**
     * Its condition, as it was last set.
     */
    public String condition() {
        return condition;
    }

    /** Sets {@link #condition()}. */
    public EventRoom condition(String condition) {
        this.condition = condition;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventRoom hotelId(String hotelId) {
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
    public EventRoom id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The number on the door.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public EventRoom number(String number) {
        this.number = number;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventRoom object(String object) {
        this.object = object;
        return this;
    }

    /**
     * The periods in which it is out of order.
     */
    public List<EventOutage> outages() {
        return outages;
    }

    /** Sets {@link #outages()}. */
    public EventRoom outages(List<EventOutage> outages) {
        this.outages = outages;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public EventRoom roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventRoom test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * When it was last changed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public EventRoom updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }

    /**
     * The version, as in its {@code ETag}.
     */
    public long version() {
        return version;
    }

    /** Sets {@link #version()}. */
    public EventRoom version(long version) {
        this.version = version;
        return this;
    }
}
