// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The guest of a new reservation.
 */
public final class Guest {
    @JsonProperty("email") private String email;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private String phone;

    /**
     * The email address, to which the confirmation and the receipt are sent.
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public Guest email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The language of mails and documents, a tag of BCP 47 such as {@code ja} or {@code en-US}. English without one, and for
     * languages that have no texts. The header {@code Accept-Language} does not change it.
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public Guest language(String language) {
        this.language = language;
        return this;
    }

    /**
     * The full name, as on the passport.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public Guest name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The phone number for the hotel, with country code. It may have an extension: {@code +1 555 0100 ext. 12}.
     */
    public String phone() {
        return phone;
    }

    /** Sets {@link #phone()}. */
    public Guest phone(String phone) {
        this.phone = phone;
        return this;
    }
}
