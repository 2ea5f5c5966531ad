// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The guest of a portal's reservation. A value that is empty or invalid is left out.
 */
public final class ChannelGuest {
    @JsonProperty("country") private String country;

    @JsonProperty("email") private String email;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private String phone;

    /**
     * The country of residence (ISO 3166-1 alpha-2, in any case), for statistics.
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public ChannelGuest country(String country) {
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
    public ChannelGuest email(String email) {
        this.email = email;
        return this;
    }

    /**
     * Ignored, because the portal writes to the guest.
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public ChannelGuest language(String language) {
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
    public ChannelGuest name(String name) {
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
    public ChannelGuest phone(String phone) {
        this.phone = phone;
        return this;
    }
}
