// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A guest of a hotel. Reservations refer to it, and keep the contact details with which they were made.
 */
public final class GuestRecordCreate {
    @JsonProperty("address") private String address;

    @JsonProperty("city") private String city;

    @JsonProperty("country") private String country;

    @JsonProperty("email") private String email;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private String phone;

    @JsonProperty("postcode") private String postcode;

    /**
     * Street and number.
     */
    public String address() {
        return address;
    }

    /** Sets {@link #address()}. */
    public GuestRecordCreate address(String address) {
        this.address = address;
        return this;
    }

    /**
     * The city, town or village.
     */
    public String city() {
        return city;
    }

    /** Sets {@link #city()}. */
    public GuestRecordCreate city(String city) {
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
    public GuestRecordCreate country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The email address. Reservations with it and this name get this guest.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public GuestRecordCreate email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The guest's language (such as {@code de} or {@code pt-PT}).
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public GuestRecordCreate language(String language) {
        this.language = language;
        return this;
    }

    /**
     * The full name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public GuestRecordCreate name(String name) {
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
    public GuestRecordCreate phone(String phone) {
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
    public GuestRecordCreate postcode(String postcode) {
        this.postcode = postcode;
        return this;
    }
}
