// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * Changes to the guest's details. Absent members are unchanged.
 */
public final class GuestUpdate {
    @JsonProperty("country") private Optional<String> country;

    @JsonProperty("email") private String email;

    @JsonProperty("language") private String language;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private Optional<String> phone;

    /**
     * The country of residence (ISO 3166-1 alpha-2), for statistics; null removes it.
     */
    public GuestUpdate country(String country) {
        this.country = Optional.ofNullable(country);
        return this;
    }

    /**
     * The mail address.
     */
    public GuestUpdate email(String email) {
        this.email = email;
        return this;
    }

    /**
     * The language of mails and documents, a tag of BCP 47 such as {@code ja}.
     */
    public GuestUpdate language(String language) {
        this.language = language;
        return this;
    }

    /**
     * First and last name.
     */
    public GuestUpdate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The phone number, for the hotel; null removes it.
     */
    public GuestUpdate phone(String phone) {
        this.phone = Optional.ofNullable(phone);
        return this;
    }
}
