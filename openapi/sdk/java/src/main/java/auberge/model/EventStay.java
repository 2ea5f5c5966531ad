// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * One room of a reservation, with its doors, and without its guests and amounts.
 */
public final class EventStay {
    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("doors") private List<EventDoor> doors;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("object") private String object;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("room_number") private String roomNumber;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("status") private String status;

    @JsonProperty("test") private boolean test;

    @JsonProperty("version") private long version;

    /**
     * The date of its first night.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public EventStay checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The day after its last night; after an early departure, the day of that.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public EventStay checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * Its rooms in the order of time. Empty once it has ended, and before the check-in unless staff has chosen its
     * room.
     */
    public List<EventDoor> doors() {
        return doors;
    }

    /** Sets {@link #doors()}. */
    public EventStay doors(List<EventDoor> doors) {
        this.doors = doors;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventStay hotelId(String hotelId) {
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
    public EventStay id(String id) {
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
    public EventStay object(String object) {
        this.object = object;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public EventStay reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The room that its guests are in on the hotel's business date, will arrive in, or have just left.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public EventStay roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }

    /**
     * The number of that room.
     */
    public String roomNumber() {
        return roomNumber;
    }

    /** Sets {@link #roomNumber()}. */
    public EventStay roomNumber(String roomNumber) {
        this.roomNumber = roomNumber;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public EventStay roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * Its own status.
     */
    public String status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public EventStay status(String status) {
        this.status = status;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventStay test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * The version of its reservation. The event on the day of a planned move repeats it.
     */
    public long version() {
        return version;
    }

    /** Sets {@link #version()}. */
    public EventStay version(long version) {
        this.version = version;
        return this;
    }
}
