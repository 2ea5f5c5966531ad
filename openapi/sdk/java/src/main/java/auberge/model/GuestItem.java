// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * A guest in a list.
 */
public final class GuestItem {
    @JsonProperty("address") private String address;

    @JsonProperty("born_on") private LocalDate bornOn;

    @JsonProperty("city") private String city;

    @JsonProperty("country") private String country;

    @JsonProperty("deleted") private Boolean deleted;

    @JsonProperty("email") private String email;

    @JsonProperty("id") private String id;

    @JsonProperty("language") private String language;

    @JsonProperty("merged_into_id") private String mergedIntoId;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private String phone;

    @JsonProperty("postcode") private String postcode;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("updated_at") private Instant updatedAt;

    /**
     * Street and number.
     */
    public String address() {
        return address;
    }

    /** Sets {@link #address()}. */
    public GuestItem address(String address) {
        this.address = address;
        return this;
    }

    /**
     * With {@code in_register}: the date of birth, if the register has it.
     */
    public LocalDate bornOn() {
        return bornOn;
    }

    /** Sets {@link #bornOn()}. */
    public GuestItem bornOn(LocalDate bornOn) {
        this.bornOn = bornOn;
        return this;
    }

    /**
     * The city, town or village.
     */
    public String city() {
        return city;
    }

    /** Sets {@link #city()}. */
    public GuestItem city(String city) {
        this.city = city;
        return this;
    }

    /**
     * The country of residence (ISO 3166-1 alpha-2).
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public GuestItem country(String country) {
        this.country = country;
        return this;
    }

    /**
     * With {@code updated_since}: true if the record was erased, merged, or removed with its last reservation. Delete your
     * copy.
     */
    public Boolean deleted() {
        return deleted;
    }

    /** Sets {@link #deleted()}. */
    public GuestItem deleted(boolean deleted) {
        this.deleted = deleted;
        return this;
    }

    /**
     * The email address.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public GuestItem email(String email) {
        this.email = email;
        return this;
    }

    /**
     * {@code gue_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public GuestItem id(String id) {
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
    public GuestItem language(String language) {
        this.language = language;
        return this;
    }

    /**
     * With {@code deleted}: the record that it was merged into.
     */
    public String mergedIntoId() {
        return mergedIntoId;
    }

    /** Sets {@link #mergedIntoId()}. */
    public GuestItem mergedIntoId(String mergedIntoId) {
        this.mergedIntoId = mergedIntoId;
        return this;
    }

    /**
     * The full name. Absent only if the record is {@code deleted}.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public GuestItem name(String name) {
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
    public GuestItem phone(String phone) {
        this.phone = phone;
        return this;
    }

    /**
     * The postcode.
     */
    public String postcode() {
        return postcode;
    }

    /** Sets {@link #postcode()}. */
    public GuestItem postcode(String postcode) {
        this.postcode = postcode;
        return this;
    }

    /**
     * With {@code in_register}: the reservation of the person's latest stay.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public GuestItem reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * When the record was last changed, or deleted. Absent with {@code in_register}.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public GuestItem updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }
}
