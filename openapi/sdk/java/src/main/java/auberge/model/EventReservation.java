// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * A reservation, without its guests.
 */
public final class EventReservation {
    @JsonProperty("balance") private Balance balance;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("guests") private int guests;

    @JsonProperty("hold_expires_at") private Instant holdExpiresAt;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("object") private String object;

    @JsonProperty("paid") private Money paid;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("payment_requested") private Money paymentRequested;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("reference") private String reference;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("room_type_ids") private List<String> roomTypeIds;

    @JsonProperty("rooms") private int rooms;

    @JsonProperty("status") private String status;

    @JsonProperty("stays") private List<EventStayOutline> stays;

    @JsonProperty("test") private boolean test;

    @JsonProperty("total") private Money total;

    @JsonProperty("updated_at") private Instant updatedAt;

    @JsonProperty("version") private long version;

    /**
     * The balance of its folio.
     */
    public Balance balance() {
        return balance;
    }

    /** Sets {@link #balance()}. */
    public EventReservation balance(Balance balance) {
        this.balance = balance;
        return this;
    }

    /**
     * The date of its first night.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public EventReservation checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The day after its last night.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public EventReservation checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * When it was created.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public EventReservation createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The number of guests.
     */
    public int guests() {
        return guests;
    }

    /** Sets {@link #guests()}. */
    public EventReservation guests(int guests) {
        this.guests = guests;
        return this;
    }

    /**
     * When its hold ends; only while held.
     */
    public Instant holdExpiresAt() {
        return holdExpiresAt;
    }

    /** Sets {@link #holdExpiresAt()}. */
    public EventReservation holdExpiresAt(Instant holdExpiresAt) {
        this.holdExpiresAt = holdExpiresAt;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventReservation hotelId(String hotelId) {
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
    public EventReservation id(String id) {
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
    public EventReservation object(String object) {
        this.object = object;
        return this;
    }

    /**
     * Payments less refunds.
     */
    public Money paid() {
        return paid;
    }

    /** Sets {@link #paid()}. */
    public EventReservation paid(Money paid) {
        this.paid = paid;
        return this;
    }

    /**
     * The open payment, or the one that succeeded.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public EventReservation paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * The amount that the guest was mailed a payment link for, while it is unpaid.
     */
    public Money paymentRequested() {
        return paymentRequested;
    }

    /** Sets {@link #paymentRequested()}. */
    public EventReservation paymentRequested(Money paymentRequested) {
        this.paymentRequested = paymentRequested;
        return this;
    }

    /**
     * The rate plan.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public EventReservation ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }

    /**
     * The booker's own reference.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public EventReservation reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The room type; for different rooms, of the first.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public EventReservation roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The type of each room; absent if all are of {@code room_type_id}.
     */
    public List<String> roomTypeIds() {
        return roomTypeIds;
    }

    /** Sets {@link #roomTypeIds()}. */
    public EventReservation roomTypeIds(List<String> roomTypeIds) {
        this.roomTypeIds = roomTypeIds;
        return this;
    }

    /**
     * The number of rooms.
     */
    public int rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public EventReservation rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * The status.
     */
    public String status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public EventReservation status(String status) {
        this.status = status;
        return this;
    }

    /**
     * One for each room.
     */
    public List<EventStayOutline> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public EventReservation stays(List<EventStayOutline> stays) {
        this.stays = stays;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventReservation test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * The total price.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public EventReservation total(Money total) {
        this.total = total;
        return this;
    }

    /**
     * When it was last changed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public EventReservation updatedAt(Instant updatedAt) {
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
    public EventReservation version(long version) {
        this.version = version;
        return this;
    }
}
