// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The company or person that an invoice is addressed to.
 */
public final class Buyer {
    @JsonProperty("address") private String address;

    @JsonProperty("city") private String city;

    @JsonProperty("country") private String country;

    @JsonProperty("name") private String name;

    @JsonProperty("postcode") private String postcode;

    @JsonProperty("reference") private String reference;

    @JsonProperty("vat_id") private String vatId;

    /**
     * Street and number.
     */
    public String address() {
        return address;
    }

    /** Sets {@link #address()}. */
    public Buyer address(String address) {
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
    public Buyer city(String city) {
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
    public Buyer country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The company or person.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public Buyer name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The postcode, in places that have one.
     */
    public String postcode() {
        return postcode;
    }

    /** Sets {@link #postcode()}. */
    public Buyer postcode(String postcode) {
        this.postcode = postcode;
        return this;
    }

    /**
     * The buyer's order number or cost centre.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public Buyer reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The VAT id with its country prefix, or another tax number.
     */
    public String vatId() {
        return vatId;
    }

    /** Sets {@link #vatId()}. */
    public Buyer vatId(String vatId) {
        this.vatId = vatId;
        return this;
    }
}
