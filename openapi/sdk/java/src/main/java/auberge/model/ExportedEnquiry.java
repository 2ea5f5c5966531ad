// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * An enquiry in an export.
 */
public final class ExportedEnquiry {
    @JsonProperty("adults") private int adults;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("children") private List<Integer> children;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("email") private String email;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("language") private String language;

    @JsonProperty("message") private String message;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private String phone;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("rooms") private int rooms;

    /**
     * The number of adults in all rooms.
     */
    public int adults() {
        return adults;
    }

    /** Sets {@link #adults()}. */
    public ExportedEnquiry adults(int adults) {
        this.adults = adults;
        return this;
    }

    /**
     * The date of arrival.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public ExportedEnquiry checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The date of departure.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public ExportedEnquiry checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The age of each child.
     */
    public List<Integer> children() {
        return children;
    }

    /** Sets {@link #children()}. */
    public ExportedEnquiry children(List<Integer> children) {
        this.children = children;
        return this;
    }

    /**
     * When it was sent
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public ExportedEnquiry createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The email address for the hotel's offer.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public ExportedEnquiry email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The hotel
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public ExportedEnquiry hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * {@code enq_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ExportedEnquiry id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The guest's language (such as {@code de} or {@code pt-PT}).
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public ExportedEnquiry language(String language) {
        this.language = language;
        return this;
    }

    /**
     * The guest's words to the hotel.
     */
    public String message() {
        return message;
    }

    /** Sets {@link #message()}. */
    public ExportedEnquiry message(String message) {
        this.message = message;
        return this;
    }

    /**
     * The guest's full name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public ExportedEnquiry name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The phone number.
     */
    public String phone() {
        return phone;
    }

    /** Sets {@link #phone()}. */
    public ExportedEnquiry phone(String phone) {
        this.phone = phone;
        return this;
    }

    /**
     * The room type that the guest prefers.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public ExportedEnquiry roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The number of rooms.
     */
    public int rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public ExportedEnquiry rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }
}
