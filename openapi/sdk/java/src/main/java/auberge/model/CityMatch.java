// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A city that matches a text.
 */
public final class CityMatch {
    @JsonProperty("country") private String country;

    @JsonProperty("country_name") private String countryName;

    @JsonProperty("full_name") private String fullName;

    @JsonProperty("hotel_count") private int hotelCount;

    @JsonProperty("id") private String id;

    @JsonProperty("latitude") private double latitude;

    @JsonProperty("longitude") private double longitude;

    @JsonProperty("matched_by") private CityMatchKind matchedBy;

    @JsonProperty("matched_name") private String matchedName;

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
    public CityMatch country(String country) {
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
    public CityMatch countryName(String countryName) {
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
    public CityMatch fullName(String fullName) {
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
    public CityMatch hotelCount(int hotelCount) {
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
    public CityMatch id(String id) {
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
    public CityMatch latitude(double latitude) {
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
    public CityMatch longitude(double longitude) {
        this.longitude = longitude;
        return this;
    }

    /**
     * How the city matches.
     */
    public CityMatchKind matchedBy() {
        return matchedBy;
    }

    /** Sets {@link #matchedBy()}. */
    public CityMatch matchedBy(CityMatchKind matchedBy) {
        this.matchedBy = matchedBy;
        return this;
    }

    /**
     * The name that matched, as it is written in its language, such as {@code Monaco di Baviera}.
     */
    public String matchedName() {
        return matchedName;
    }

    /** Sets {@link #matchedName()}. */
    public CityMatch matchedName(String matchedName) {
        this.matchedName = matchedName;
        return this;
    }

    /**
     * The name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public CityMatch name(String name) {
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
    public CityMatch population(int population) {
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
    public CityMatch region(String region) {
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
    public CityMatch timeZone(String timeZone) {
        this.timeZone = timeZone;
        return this;
    }
}
