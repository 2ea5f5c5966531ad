// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A city, a region or a hotel.
 */
public final class Destination {
    @JsonProperty("country") private String country;

    @JsonProperty("full_name") private String fullName;

    @JsonProperty("hotel_count") private Integer hotelCount;

    @JsonProperty("id") private String id;

    @JsonProperty("kind") private DestinationKind kind;

    @JsonProperty("latitude") private Double latitude;

    @JsonProperty("longitude") private Double longitude;

    @JsonProperty("name") private String name;

    /**
     * The country code (ISO 3166-1 alpha-2).
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public Destination country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The name with the place that contains it, such as {@code Zermatt, Switzerland}.
     */
    public String fullName() {
        return fullName;
    }

    /** Sets {@link #fullName()}. */
    public Destination fullName(String fullName) {
        this.fullName = fullName;
        return this;
    }

    /**
     * The number of hotels that can be booked there. Omitted for a hotel.
     */
    public Integer hotelCount() {
        return hotelCount;
    }

    /** Sets {@link #hotelCount()}. */
    public Destination hotelCount(int hotelCount) {
        this.hotelCount = hotelCount;
        return this;
    }

    /**
     * The id. Pass that of a city or a region as {@code city} to {@code GET /v1/search/hotels}.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Destination id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The kind of a destination.
     */
    public DestinationKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public Destination kind(DestinationKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The latitude, in degrees north. Omitted for a region, and for a hotel whose position is approximate.
     */
    public Double latitude() {
        return latitude;
    }

    /** Sets {@link #latitude()}. */
    public Destination latitude(double latitude) {
        this.latitude = latitude;
        return this;
    }

    /**
     * The longitude, in degrees east. Omitted for a region, and for a hotel whose position is approximate.
     */
    public Double longitude() {
        return longitude;
    }

    /** Sets {@link #longitude()}. */
    public Destination longitude(double longitude) {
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
    public Destination name(String name) {
        this.name = name;
        return this;
    }
}
