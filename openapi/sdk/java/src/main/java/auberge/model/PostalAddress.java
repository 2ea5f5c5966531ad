// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The address of a company or a person.
 */
public final class PostalAddress {
    @JsonProperty("address") private String address;

    @JsonProperty("city") private String city;

    @JsonProperty("country") private String country;

    @JsonProperty("postcode") private String postcode;

    /**
     * Street and number.
     */
    public String address() {
        return address;
    }

    /** Sets {@link #address()}. */
    public PostalAddress address(String address) {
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
    public PostalAddress city(String city) {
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
    public PostalAddress country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The postcode, in places that have one.
     */
    public String postcode() {
        return postcode;
    }

    /** Sets {@link #postcode()}. */
    public PostalAddress postcode(String postcode) {
        this.postcode = postcode;
        return this;
    }
}
