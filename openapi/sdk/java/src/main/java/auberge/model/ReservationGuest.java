// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The guest of a reservation.
 */
public final class ReservationGuest {
    @JsonProperty("country") private String country;

    @JsonProperty("email") private String email;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private String phone;

    /**
     * The country of residence, if it is known.
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public ReservationGuest country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The email address. Absent if staff booked for a guest without one, and after an erasure.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public ReservationGuest email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The language of mails and documents, a tag of BCP 47.
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public ReservationGuest language(String language) {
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
    public ReservationGuest name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The phone number, with country code.
     */
    public String phone() {
        return phone;
    }

    /** Sets {@link #phone()}. */
    public ReservationGuest phone(String phone) {
        this.phone = phone;
        return this;
    }
}
