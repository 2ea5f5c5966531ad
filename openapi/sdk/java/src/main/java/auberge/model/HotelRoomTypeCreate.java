// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A room type. In an import, it updates the one with its reference, else with its name.
 */
public final class HotelRoomTypeCreate {
    @JsonProperty("active") private Boolean active;

    @JsonProperty("amenities") private List<String> amenities;

    @JsonProperty("beds") private List<Bed> beds;

    @JsonProperty("cots") private Integer cots;

    @JsonProperty("description") private String description;

    @JsonProperty("max_overbooking") private Integer maxOverbooking;

    @JsonProperty("name") private String name;

    @JsonProperty("photos") private List<String> photos;

    @JsonProperty("rate_plans") private List<HotelRatePlanCreate> ratePlans;

    @JsonProperty("reference") private String reference;

    @JsonProperty("rooms") private int rooms;

    @JsonProperty("season") private SeasonFactors season;

    @JsonProperty("size_m2") private Integer sizeM2;

    @JsonProperty("sleeps") private int sleeps;

    /**
     * Whether it is sold.
     */
    public Boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public HotelRoomTypeCreate active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * Identifiers such as {@code balcony}, sorted. An import that lacks it keeps the stored value.
     */
    public List<String> amenities() {
        return amenities;
    }

    /** Sets {@link #amenities()}. */
    public HotelRoomTypeCreate amenities(List<String> amenities) {
        this.amenities = amenities;
        return this;
    }

    /**
     * One entry for each bed, sorted. An import that lacks it keeps the stored value.
     */
    public List<Bed> beds() {
        return beds;
    }

    /** Sets {@link #beds()}. */
    public HotelRoomTypeCreate beds(List<Bed> beds) {
        this.beds = beds;
        return this;
    }

    /**
     * So many children under 2 in a room do not count towards {@code sleeps}. An import that lacks it keeps the stored
     * value.
     */
    public Integer cots() {
        return cots;
    }

    /** Sets {@link #cots()}. */
    public HotelRoomTypeCreate cots(int cots) {
        this.cots = cots;
        return this;
    }

    /**
     * Plain text. An import that lacks it keeps the stored value.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public HotelRoomTypeCreate description(String description) {
        this.description = description;
        return this;
    }

    /**
     * The number of rooms by which a night can be oversold, by guests and staff alike. Lowering it cancels no
     * booking. An import that lacks it keeps the stored value.
     */
    public Integer maxOverbooking() {
        return maxOverbooking;
    }

    /** Sets {@link #maxOverbooking()}. */
    public HotelRoomTypeCreate maxOverbooking(int maxOverbooking) {
        this.maxOverbooking = maxOverbooking;
        return this;
    }

    /**
     * The name that guests see; unique within the hotel.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public HotelRoomTypeCreate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first. An import that lacks it
     * keeps the stored value.
     */
    public List<String> photos() {
        return photos;
    }

    /** Sets {@link #photos()}. */
    public HotelRoomTypeCreate photos(List<String> photos) {
        this.photos = photos;
        return this;
    }

    /**
     * The rate plans. Stored ones that a request lacks go off sale.
     */
    public List<HotelRatePlanCreate> ratePlans() {
        return ratePlans;
    }

    /** Sets {@link #ratePlans()}. */
    public HotelRoomTypeCreate ratePlans(List<HotelRatePlanCreate> ratePlans) {
        this.ratePlans = ratePlans;
        return this;
    }

    /**
     * Your own reference, unique within the hotel. Imports find the room type by it, else by its name.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public HotelRoomTypeCreate reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The number of rooms on nights without a calendar entry.
     */
    public int rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public HotelRoomTypeCreate rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * Price factors by month and weekday. An import that lacks it keeps the stored value.
     */
    public SeasonFactors season() {
        return season;
    }

    /** Sets {@link #season()}. */
    public HotelRoomTypeCreate season(SeasonFactors season) {
        this.season = season;
        return this;
    }

    /**
     * The floor area in square metres. In a request, 0 removes it. An import that lacks it keeps the stored value.
     */
    public Integer sizeM2() {
        return sizeM2;
    }

    /** Sets {@link #sizeM2()}. */
    public HotelRoomTypeCreate sizeM2(int sizeM2) {
        this.sizeM2 = sizeM2;
        return this;
    }

    /**
     * The maximum number of guests in one room.
     */
    public int sleeps() {
        return sleeps;
    }

    /** Sets {@link #sleeps()}. */
    public HotelRoomTypeCreate sleeps(int sleeps) {
        this.sleeps = sleeps;
        return this;
    }
}
