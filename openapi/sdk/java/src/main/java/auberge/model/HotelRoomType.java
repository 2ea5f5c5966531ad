// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A room type. In an import, it updates the one with its reference, else with its name.
 */
public final class HotelRoomType {
    @JsonProperty("active") private boolean active;

    @JsonProperty("amenities") private List<String> amenities;

    @JsonProperty("beds") private List<Bed> beds;

    @JsonProperty("cots") private int cots;

    @JsonProperty("description") private String description;

    @JsonProperty("id") private String id;

    @JsonProperty("max_overbooking") private int maxOverbooking;

    @JsonProperty("name") private String name;

    @JsonProperty("photos") private List<String> photos;

    @JsonProperty("rate_plans") private List<HotelRatePlan> ratePlans;

    @JsonProperty("reference") private String reference;

    @JsonProperty("rooms") private int rooms;

    @JsonProperty("season") private SeasonFactors season;

    @JsonProperty("size_m2") private Integer sizeM2;

    @JsonProperty("sleeps") private int sleeps;

    /**
     * Whether it is sold.
     */
    public boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public HotelRoomType active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * Identifiers such as {@code balcony}, sorted.
     */
    public List<String> amenities() {
        return amenities;
    }

    /** Sets {@link #amenities()}. */
    public HotelRoomType amenities(List<String> amenities) {
        this.amenities = amenities;
        return this;
    }

    /**
     * One entry for each bed, sorted.
     */
    public List<Bed> beds() {
        return beds;
    }

    /** Sets {@link #beds()}. */
    public HotelRoomType beds(List<Bed> beds) {
        this.beds = beds;
        return this;
    }

    /**
     * So many children under 2 in a room do not count towards {@code sleeps}.
     */
    public int cots() {
        return cots;
    }

    /** Sets {@link #cots()}. */
    public HotelRoomType cots(int cots) {
        this.cots = cots;
        return this;
    }

    /**
     * Plain text.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public HotelRoomType description(String description) {
        this.description = description;
        return this;
    }

    /**
     * Its id. It is derived at creation from the reference or the name, and does not change with them.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public HotelRoomType id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The number of rooms by which a night can be oversold, by guests and staff alike. Lowering it cancels no
     * booking.
     */
    public int maxOverbooking() {
        return maxOverbooking;
    }

    /** Sets {@link #maxOverbooking()}. */
    public HotelRoomType maxOverbooking(int maxOverbooking) {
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
    public HotelRoomType name(String name) {
        this.name = name;
        return this;
    }

    /**
     * HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
     */
    public List<String> photos() {
        return photos;
    }

    /** Sets {@link #photos()}. */
    public HotelRoomType photos(List<String> photos) {
        this.photos = photos;
        return this;
    }

    /**
     * The rate plans. Stored ones that a request lacks go off sale.
     */
    public List<HotelRatePlan> ratePlans() {
        return ratePlans;
    }

    /** Sets {@link #ratePlans()}. */
    public HotelRoomType ratePlans(List<HotelRatePlan> ratePlans) {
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
    public HotelRoomType reference(String reference) {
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
    public HotelRoomType rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * Price factors by month and weekday.
     */
    public SeasonFactors season() {
        return season;
    }

    /** Sets {@link #season()}. */
    public HotelRoomType season(SeasonFactors season) {
        this.season = season;
        return this;
    }

    /**
     * The floor area in square metres. In a request, 0 removes it.
     */
    public Integer sizeM2() {
        return sizeM2;
    }

    /** Sets {@link #sizeM2()}. */
    public HotelRoomType sizeM2(int sizeM2) {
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
    public HotelRoomType sleeps(int sleeps) {
        this.sleeps = sleeps;
        return this;
    }
}
