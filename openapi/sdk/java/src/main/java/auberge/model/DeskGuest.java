// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A guest for whom staff books.
 */
public final class DeskGuest {
    @JsonProperty("country") private String country;

    @JsonProperty("email") private String email;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private String phone;

    /**
     * The country of residence (ISO 3166-1 alpha-2), for statistics.
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public DeskGuest country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The email address, which receives the confirmation. Without one, no mails are sent.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public DeskGuest email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The language of mails and documents, a tag of BCP 47 such as {@code ja}. English without one.
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public DeskGuest language(String language) {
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
    public DeskGuest name(String name) {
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
    public DeskGuest phone(String phone) {
        this.phone = phone;
        return this;
    }
}
