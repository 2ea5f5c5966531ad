// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The guest of a reservation in an export.
 */
public final class RecordGuest {
    @JsonProperty("country") private String country;

    @JsonProperty("email") private String email;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private String phone;

    /**
     * The country of residence.
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public RecordGuest country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The email address.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public RecordGuest email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The language of mails and documents.
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public RecordGuest language(String language) {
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
    public RecordGuest name(String name) {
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
    public RecordGuest phone(String phone) {
        this.phone = phone;
        return this;
    }
}
