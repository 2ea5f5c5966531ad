// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A person who stays.
 */
public final class RegisteredGuest {
    @JsonProperty("born_on") private LocalDate bornOn;

    @JsonProperty("name") private String name;

    @JsonProperty("nationality") private String nationality;

    /**
     * The date of birth.
     */
    public LocalDate bornOn() {
        return bornOn;
    }

    /** Sets {@link #bornOn()}. */
    public RegisteredGuest bornOn(LocalDate bornOn) {
        this.bornOn = bornOn;
        return this;
    }

    /**
     * The full name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public RegisteredGuest name(String name) {
        this.name = name;
        return this;
    }

    /**
     * ISO 3166-1 alpha-2.
     */
    public String nationality() {
        return nationality;
    }

    /** Sets {@link #nationality()}. */
    public RegisteredGuest nationality(String nationality) {
        this.nationality = nationality;
        return this;
    }
}
