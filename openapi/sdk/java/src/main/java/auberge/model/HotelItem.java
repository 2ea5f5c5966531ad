// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A hotel in a list. If the request has dates, it includes the cheapest offer.
 */
public final class HotelItem {
    @JsonProperty("address") private String address;

    @JsonProperty("amenities") private List<String> amenities;

    @JsonProperty("approximate_position") private boolean approximatePosition;

    @JsonProperty("cheapest_offer") private CheapestOffer cheapestOffer;

    @JsonProperty("city") private String city;

    @JsonProperty("city_id") private String cityId;

    @JsonProperty("country") private String country;

    @JsonProperty("demo") private boolean demo;

    @JsonProperty("distance_km") private double distanceKm;

    @JsonProperty("from_price") private Money fromPrice;

    @JsonProperty("id") private String id;

    @JsonProperty("latitude") private double latitude;

    @JsonProperty("longitude") private double longitude;

    @JsonProperty("name") private String name;

    @JsonProperty("photos") private List<String> photos;

    @JsonProperty("rating") private Double rating;

    @JsonProperty("stars") private int stars;

    @JsonProperty("time_zone") private String timeZone;

    @JsonProperty("total") private Money total;

    /**
     * The street and number.
     */
    public String address() {
        return address;
    }

    /** Sets {@link #address()}. */
    public HotelItem address(String address) {
        this.address = address;
        return this;
    }

    /**
     * The amenities, such as {@code wifi}, in alphabetical order.
     */
    public List<String> amenities() {
        return amenities;
    }

    /** Sets {@link #amenities()}. */
    public HotelItem amenities(List<String> amenities) {
        this.amenities = amenities;
        return this;
    }

    /**
     * Whether the coordinates and the distance are only those of a town nearby. If so, show neither a pin nor a
     * distance.
     */
    public boolean approximatePosition() {
        return approximatePosition;
    }

    /** Sets {@link #approximatePosition()}. */
    public HotelItem approximatePosition(boolean approximatePosition) {
        this.approximatePosition = approximatePosition;
        return this;
    }

    /**
     * The cheapest offer. Omitted if the request has no dates.
     */
    public CheapestOffer cheapestOffer() {
        return cheapestOffer;
    }

    /** Sets {@link #cheapestOffer()}. */
    public HotelItem cheapestOffer(CheapestOffer cheapestOffer) {
        this.cheapestOffer = cheapestOffer;
        return this;
    }

    /**
     * The name of the city.
     */
    public String city() {
        return city;
    }

    /** Sets {@link #city()}. */
    public HotelItem city(String city) {
        this.city = city;
        return this;
    }

    /**
     * The id of the city.
     */
    public String cityId() {
        return cityId;
    }

    /** Sets {@link #cityId()}. */
    public HotelItem cityId(String cityId) {
        this.cityId = cityId;
        return this;
    }

    /**
     * The country code (ISO 3166-1 alpha-2).
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public HotelItem country(String country) {
        this.country = country;
        return this;
    }

    /**
     * Whether this is a fictional hotel for demonstrations.
     */
    public boolean demo() {
        return demo;
    }

    /** Sets {@link #demo()}. */
    public HotelItem demo(boolean demo) {
        this.demo = demo;
        return this;
    }

    /**
     * The distance from the centre of its city, in kilometres. With {@code near} and in {@code nearby}, from the place that was
     * searched.
     */
    public double distanceKm() {
        return distanceKm;
    }

    /** Sets {@link #distanceKm()}. */
    public HotelItem distanceKm(double distanceKm) {
        this.distanceKm = distanceKm;
        return this;
    }

    /**
     * The lowest price of a night for the requested rooms in the cheapest season, including mandatory taxes.
     */
    public Money fromPrice() {
        return fromPrice;
    }

    /** Sets {@link #fromPrice()}. */
    public HotelItem fromPrice(Money fromPrice) {
        this.fromPrice = fromPrice;
        return this;
    }

    /**
     * The id.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public HotelItem id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The latitude, in degrees north.
     */
    public double latitude() {
        return latitude;
    }

    /** Sets {@link #latitude()}. */
    public HotelItem latitude(double latitude) {
        this.latitude = latitude;
        return this;
    }

    /**
     * The longitude, in degrees east.
     */
    public double longitude() {
        return longitude;
    }

    /** Sets {@link #longitude()}. */
    public HotelItem longitude(double longitude) {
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
    public HotelItem name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The photos: paths on this server, and URLs of other servers. In place of its width, a path can have another
     * one.
     */
    public List<String> photos() {
        return photos;
    }

    /** Sets {@link #photos()}. */
    public HotelItem photos(List<String> photos) {
        this.photos = photos;
        return this;
    }

    /**
     * The guests' rating, from 0.1 to 10. Omitted if there is none.
     */
    public Double rating() {
        return rating;
    }

    /** Sets {@link #rating()}. */
    public HotelItem rating(double rating) {
        this.rating = rating;
        return this;
    }

    /**
     * The number of stars, from 0 (unrated) to 5.
     */
    public int stars() {
        return stars;
    }

    /** Sets {@link #stars()}. */
    public HotelItem stars(int stars) {
        this.stars = stars;
        return this;
    }

    /**
     * The time zone (IANA name).
     */
    public String timeZone() {
        return timeZone;
    }

    /** Sets {@link #timeZone()}. */
    public HotelItem timeZone(String timeZone) {
        this.timeZone = timeZone;
        return this;
    }

    /**
     * The total of the cheapest offer, including mandatory taxes. Omitted if the request has no dates.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public HotelItem total(Money total) {
        this.total = total;
        return this;
    }
}
