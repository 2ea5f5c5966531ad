// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A hotel with its room types and rate plans.
 */
public final class HotelProfile {
    @JsonProperty("active") private boolean active;

    @JsonProperty("address") private String address;

    @JsonProperty("amenities") private List<String> amenities;

    @JsonProperty("approximate_position") private boolean approximatePosition;

    @JsonProperty("check_in_time") private String checkInTime;

    @JsonProperty("check_out_time") private String checkOutTime;

    @JsonProperty("city") private String city;

    @JsonProperty("city_id") private String cityId;

    @JsonProperty("colour") private String colour;

    @JsonProperty("country") private String country;

    @JsonProperty("currency") private String currency;

    @JsonProperty("demo") private boolean demo;

    @JsonProperty("description") private String description;

    @JsonProperty("distance_km") private double distanceKm;

    @JsonProperty("extras") private List<Extra> extras;

    @JsonProperty("id") private String id;

    @JsonProperty("language") private String language;

    @JsonProperty("latitude") private double latitude;

    @JsonProperty("logo_path") private String logoPath;

    @JsonProperty("longitude") private double longitude;

    @JsonProperty("name") private String name;

    @JsonProperty("phone") private String phone;

    @JsonProperty("photos") private List<String> photos;

    @JsonProperty("postcode") private String postcode;

    @JsonProperty("rating") private Double rating;

    @JsonProperty("region") private String region;

    @JsonProperty("room_types") private List<RoomType> roomTypes;

    @JsonProperty("stars") private int stars;

    @JsonProperty("taxes") private List<TaxRule> taxes;

    @JsonProperty("time_zone") private String timeZone;

    @JsonProperty("tourist_taxes") private List<TouristTax> touristTaxes;

    @JsonProperty("translations") private List<Translation> translations;

    @JsonProperty("vat_id") private String vatId;

    /**
     * Whether the hotel can be booked.
     */
    public boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public HotelProfile active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * The street and number.
     */
    public String address() {
        return address;
    }

    /** Sets {@link #address()}. */
    public HotelProfile address(String address) {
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
    public HotelProfile amenities(List<String> amenities) {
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
    public HotelProfile approximatePosition(boolean approximatePosition) {
        this.approximatePosition = approximatePosition;
        return this;
    }

    /**
     * When check-in begins, in local time.
     */
    public String checkInTime() {
        return checkInTime;
    }

    /** Sets {@link #checkInTime()}. */
    public HotelProfile checkInTime(String checkInTime) {
        this.checkInTime = checkInTime;
        return this;
    }

    /**
     * When check-out ends, in local time.
     */
    public String checkOutTime() {
        return checkOutTime;
    }

    /** Sets {@link #checkOutTime()}. */
    public HotelProfile checkOutTime(String checkOutTime) {
        this.checkOutTime = checkOutTime;
        return this;
    }

    /**
     * The name of the city.
     */
    public String city() {
        return city;
    }

    /** Sets {@link #city()}. */
    public HotelProfile city(String city) {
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
    public HotelProfile cityId(String cityId) {
        this.cityId = cityId;
        return this;
    }

    /**
     * The colour of its pages, mails and documents.
     */
    public String colour() {
        return colour;
    }

    /** Sets {@link #colour()}. */
    public HotelProfile colour(String colour) {
        this.colour = colour;
        return this;
    }

    /**
     * The country code (ISO 3166-1 alpha-2).
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public HotelProfile country(String country) {
        this.country = country;
        return this;
    }

    /**
     * The currency code (ISO 4217) of all prices of this hotel.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public HotelProfile currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * Whether this is a fictional hotel for demonstrations.
     */
    public boolean demo() {
        return demo;
    }

    /** Sets {@link #demo()}. */
    public HotelProfile demo(boolean demo) {
        this.demo = demo;
        return this;
    }

    /**
     * The description, as plain text.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public HotelProfile description(String description) {
        this.description = description;
        return this;
    }

    /**
     * The distance from the centre of the city, in kilometres.
     */
    public double distanceKm() {
        return distanceKm;
    }

    /** Sets {@link #distanceKm()}. */
    public HotelProfile distanceKm(double distanceKm) {
        this.distanceKm = distanceKm;
        return this;
    }

    /**
     * The services that guests can add to a stay, and the compulsory charges.
     */
    public List<Extra> extras() {
        return extras;
    }

    /** Sets {@link #extras()}. */
    public HotelProfile extras(List<Extra> extras) {
        this.extras = extras;
        return this;
    }

    /**
     * The id.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public HotelProfile id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The language of its own texts (such as {@code de} or {@code pt-PT}).
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public HotelProfile language(String language) {
        this.language = language;
        return this;
    }

    /**
     * The latitude, in degrees north.
     */
    public double latitude() {
        return latitude;
    }

    /** Sets {@link #latitude()}. */
    public HotelProfile latitude(double latitude) {
        this.latitude = latitude;
        return this;
    }

    /**
     * The path of its logo on this server.
     */
    public String logoPath() {
        return logoPath;
    }

    /** Sets {@link #logoPath()}. */
    public HotelProfile logoPath(String logoPath) {
        this.logoPath = logoPath;
        return this;
    }

    /**
     * The longitude, in degrees east.
     */
    public double longitude() {
        return longitude;
    }

    /** Sets {@link #longitude()}. */
    public HotelProfile longitude(double longitude) {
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
    public HotelProfile name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The phone number for guests.
     */
    public String phone() {
        return phone;
    }

    /** Sets {@link #phone()}. */
    public HotelProfile phone(String phone) {
        this.phone = phone;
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
    public HotelProfile photos(List<String> photos) {
        this.photos = photos;
        return this;
    }

    /**
     * The postcode.
     */
    public String postcode() {
        return postcode;
    }

    /** Sets {@link #postcode()}. */
    public HotelProfile postcode(String postcode) {
        this.postcode = postcode;
        return this;
    }

    /**
     * The guests' rating, from 0.1 to 10. Omitted if there is none.
     */
    public Double rating() {
        return rating;
    }

    /** Sets {@link #rating()}. */
    public HotelProfile rating(double rating) {
        this.rating = rating;
        return this;
    }

    /**
     * The region or island that the hotel names.
     */
    public String region() {
        return region;
    }

    /** Sets {@link #region()}. */
    public HotelProfile region(String region) {
        this.region = region;
        return this;
    }

    /**
     * The room types that can be booked.
     */
    public List<RoomType> roomTypes() {
        return roomTypes;
    }

    /** Sets {@link #roomTypes()}. */
    public HotelProfile roomTypes(List<RoomType> roomTypes) {
        this.roomTypes = roomTypes;
        return this;
    }

    /**
     * The number of stars, from 0 (unrated) to 5.
     */
    public int stars() {
        return stars;
    }

    /** Sets {@link #stars()}. */
    public HotelProfile stars(int stars) {
        this.stars = stars;
        return this;
    }

    /**
     * The mandatory taxes and fees on nights.
     */
    public List<TaxRule> taxes() {
        return taxes;
    }

    /** Sets {@link #taxes()}. */
    public HotelProfile taxes(List<TaxRule> taxes) {
        this.taxes = taxes;
        return this;
    }

    /**
     * The time zone (IANA name) of all dates and deadlines of this hotel.
     */
    public String timeZone() {
        return timeZone;
    }

    /** Sets {@link #timeZone()}. */
    public HotelProfile timeZone(String timeZone) {
        this.timeZone = timeZone;
        return this;
    }

    /**
     * The taxes with an amount for each person and night.
     */
    public List<TouristTax> touristTaxes() {
        return touristTaxes;
    }

    /** Sets {@link #touristTaxes()}. */
    public HotelProfile touristTaxes(List<TouristTax> touristTaxes) {
        this.touristTaxes = touristTaxes;
        return this;
    }

    /**
     * Its texts in other languages.
     */
    public List<Translation> translations() {
        return translations;
    }

    /** Sets {@link #translations()}. */
    public HotelProfile translations(List<Translation> translations) {
        this.translations = translations;
        return this;
    }

    /**
     * The VAT id, or another tax number.
     */
    public String vatId() {
        return vatId;
    }

    /** Sets {@link #vatId()}. */
    public HotelProfile vatId(String vatId) {
        this.vatId = vatId;
        return this;
    }
}
