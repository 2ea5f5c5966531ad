// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The rooms of a type that can be sold.
 */
public final class EventAvailability {
    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("nights") private List<EventAvailabilityNight> nights;

    @JsonProperty("object") private String object;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("test") private boolean test;

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventAvailability hotelId(String hotelId) {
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
    public EventAvailability id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Consecutive nights that include those which have changed.
     */
    public List<EventAvailabilityNight> nights() {
        return nights;
    }

    /** Sets {@link #nights()}. */
    public EventAvailability nights(List<EventAvailabilityNight> nights) {
        this.nights = nights;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventAvailability object(String object) {
        this.object = object;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public EventAvailability roomTypeId(String roomTypeId) {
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
    public EventAvailability test(boolean test) {
        this.test = test;
        return this;
    }
}
