// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The data of a registration form.
 */
public final class RegistrationForm {
    @JsonProperty("address") private String address;

    @JsonProperty("city") private String city;

    @JsonProperty("country") private String country;

    @JsonProperty("people") private List<RegisteredGuest> people;

    @JsonProperty("postcode") private String postcode;

    /**
     * Street and number of the first guest's home.
     */
    public String address() {
        return address;
    }

    /** Sets {@link #address()}. */
    public RegistrationForm address(String address) {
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
    public RegistrationForm city(String city) {
        this.city = city;
        return this;
    }

    /**
     * ISO 3166-1 alpha-2.
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public RegistrationForm country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The people who stay; at most as many as are booked. The first signs the form.
     */
    public List<RegisteredGuest> people() {
        return people;
    }

    /** Sets {@link #people()}. */
    public RegistrationForm people(List<RegisteredGuest> people) {
        this.people = people;
        return this;
    }

    /**
     * Absent in places that have none.
     */
    public String postcode() {
        return postcode;
    }

    /** Sets {@link #postcode()}. */
    public RegistrationForm postcode(String postcode) {
        this.postcode = postcode;
        return this;
    }
}
