// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The prices and restrictions of a room type.
 */
public final class EventRates {
    @JsonProperty("currency") private String currency;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("nights") private List<EventRatesNight> nights;

    @JsonProperty("object") private String object;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("test") private boolean test;

    /**
     * The currency of the prices.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public EventRates currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventRates hotelId(String hotelId) {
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
    public EventRates id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Consecutive nights that include those which have changed.
     */
    public List<EventRatesNight> nights() {
        return nights;
    }

    /** Sets {@link #nights()}. */
    public EventRates nights(List<EventRatesNight> nights) {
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
    public EventRates object(String object) {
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
    public EventRates roomTypeId(String roomTypeId) {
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
    public EventRates test(boolean test) {
        this.test = test;
        return this;
    }
}
