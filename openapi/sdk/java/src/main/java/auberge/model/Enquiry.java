// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * A guest's request for rooms. It reserves nothing, and its email address is not proven.
 */
public final class Enquiry {
    @JsonProperty("adults") private int adults;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("children") private List<Integer> children;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("email") private String email;

    @JsonProperty("expires_at") private Instant expiresAt;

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
    public Enquiry adults(int adults) {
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
    public Enquiry checkIn(LocalDate checkIn) {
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
    public Enquiry checkOut(LocalDate checkOut) {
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
    public Enquiry children(List<Integer> children) {
        this.children = children;
        return this;
    }

    /**
     * When it was sent.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public Enquiry createdAt(Instant createdAt) {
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
    public Enquiry email(String email) {
        this.email = email;
        return this;
    }

    /**
     * When it is deleted without an answer: after 14 days, or at the end of its day of arrival.
     */
    public Instant expiresAt() {
        return expiresAt;
    }

    /** Sets {@link #expiresAt()}. */
    public Enquiry expiresAt(Instant expiresAt) {
        this.expiresAt = expiresAt;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public Enquiry hotelId(String hotelId) {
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
    public Enquiry id(String id) {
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
    public Enquiry language(String language) {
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
    public Enquiry message(String message) {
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
    public Enquiry name(String name) {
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
    public Enquiry phone(String phone) {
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
    public Enquiry roomTypeId(String roomTypeId) {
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
    public Enquiry rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }
}
