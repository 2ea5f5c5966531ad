// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class HotelRoomTypeUpdate {
    @JsonProperty("active") private Boolean active;

    @JsonProperty("amenities") private List<String> amenities;

    @JsonProperty("beds") private List<Bed> beds;

    @JsonProperty("cots") private Integer cots;

    @JsonProperty("description") private String description;

    @JsonProperty("max_overbooking") private Integer maxOverbooking;

    @JsonProperty("name") private String name;

    @JsonProperty("photos") private List<String> photos;

    @JsonProperty("rate_plans") private List<HotelRatePlanCreate> ratePlans;

    @JsonProperty("reference") private Optional<String> reference;

    @JsonProperty("rooms") private Integer rooms;

    @JsonProperty("season") private Optional<SeasonFactorsUpdate> season;

    @JsonProperty("size_m2") private Optional<Integer> sizeM2;

    @JsonProperty("sleeps") private Integer sleeps;

    /**
     * Whether it is sold.
     */
    public HotelRoomTypeUpdate active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * Identifiers such as {@code balcony}, sorted.
     */
    public HotelRoomTypeUpdate amenities(List<String> amenities) {
        this.amenities = amenities;
        return this;
    }

    /**
     * One entry for each bed, sorted.
     */
    public HotelRoomTypeUpdate beds(List<Bed> beds) {
        this.beds = beds;
        return this;
    }

    /**
     * So many children under 2 in a room do not count towards {@code sleeps}.
     */
    public HotelRoomTypeUpdate cots(int cots) {
        this.cots = cots;
        return this;
    }

    /**
     * Plain text.
     */
    public HotelRoomTypeUpdate description(String description) {
        this.description = description;
        return this;
    }

    /**
     * The number of rooms by which a night can be oversold, by guests and staff alike. Lowering it cancels no
     * booking.
     */
    public HotelRoomTypeUpdate maxOverbooking(int maxOverbooking) {
        this.maxOverbooking = maxOverbooking;
        return this;
    }

    /**
     * The name that guests see; unique within the hotel.
     */
    public HotelRoomTypeUpdate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
     */
    public HotelRoomTypeUpdate photos(List<String> photos) {
        this.photos = photos;
        return this;
    }

    /**
     * The rate plans. Stored ones that a request lacks go off sale.
     */
    public HotelRoomTypeUpdate ratePlans(List<HotelRatePlanCreate> ratePlans) {
        this.ratePlans = ratePlans;
        return this;
    }

    /**
     * Your own reference, unique within the hotel. Imports find the room type by it, else by its name.
     */
    public HotelRoomTypeUpdate reference(String reference) {
        this.reference = Optional.ofNullable(reference);
        return this;
    }

    /**
     * The number of rooms on nights without a calendar entry.
     */
    public HotelRoomTypeUpdate rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * Price factors by month and weekday.
     */
    public HotelRoomTypeUpdate season(SeasonFactorsUpdate season) {
        this.season = Optional.ofNullable(season);
        return this;
    }

    /**
     * The floor area in square metres. In a request, 0 removes it.
     */
    public HotelRoomTypeUpdate sizeM2(Integer sizeM2) {
        this.sizeM2 = Optional.ofNullable(sizeM2);
        return this;
    }

    /**
     * The maximum number of guests in one room.
     */
    public HotelRoomTypeUpdate sleeps(int sleeps) {
        this.sleeps = sleeps;
        return this;
    }
}
