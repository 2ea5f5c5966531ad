// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A city of 15,000 inhabitants or more, or a smaller town that a hotel names. City data: GeoNames (CC BY 4.0).
 */
public final class City {
    @JsonProperty("country") private String country;

    @JsonProperty("country_name") private String countryName;

    @JsonProperty("full_name") private String fullName;

    @JsonProperty("hotel_count") private int hotelCount;

    @JsonProperty("id") private String id;

    @JsonProperty("latitude") private double latitude;

    @JsonProperty("longitude") private double longitude;

    @JsonProperty("name") private String name;

    @JsonProperty("population") private int population;

    @JsonProperty("region") private String region;

    @JsonProperty("time_zone") private String timeZone;

    /**
     * The country code (ISO 3166-1 alpha-2).
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public City country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The English name of the country.
     */
    public String countryName() {
        return countryName;
    }

    /** Sets {@link #countryName()}. */
    public City countryName(String countryName) {
        this.countryName = countryName;
        return this;
    }

    /**
     * A name that selects this city and no other, such as {@code Paris, Texas, United States}.
     */
    public String fullName() {
        return fullName;
    }

    /** Sets {@link #fullName()}. */
    public City fullName(String fullName) {
        this.fullName = fullName;
        return this;
    }

    /**
     * The number of hotels that can be booked in this city.
     */
    public int hotelCount() {
        return hotelCount;
    }

    /** Sets {@link #hotelCount()}. */
    public City hotelCount(int hotelCount) {
        this.hotelCount = hotelCount;
        return this;
    }

    /**
     * The id: {@code cty_} and a number. For a city it is the GeoNames id.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public City id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The latitude of the centre, in degrees north. The centre of a town that only hotels name is the middle of its
     * hotels.
     */
    public double latitude() {
        return latitude;
    }

    /** Sets {@link #latitude()}. */
    public City latitude(double latitude) {
        this.latitude = latitude;
        return this;
    }

    /**
     * The longitude of the centre, in degrees east.
     */
    public double longitude() {
        return longitude;
    }

    /** Sets {@link #longitude()}. */
    public City longitude(double longitude) {
        this.longitude = longitude;
        return this;
    }

    /**
     * The name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public City name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The number of inhabitants; 0 for a town that only hotels name.
     */
    public int population() {
        return population;
    }

    /** Sets {@link #population()}. */
    public City population(int population) {
        this.population = population;
        return this;
    }

    /**
     * The English name of the region, such as {@code Texas}. Omitted if it is not known.
     */
    public String region() {
        return region;
    }

    /** Sets {@link #region()}. */
    public City region(String region) {
        this.region = region;
        return this;
    }

    /**
     * The time zone (IANA name).
     */
    public String timeZone() {
        return timeZone;
    }

    /** Sets {@link #timeZone()}. */
    public City timeZone(String timeZone) {
        this.timeZone = timeZone;
        return this;
    }
}
