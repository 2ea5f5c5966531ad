// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * Changes to a room type. Absent fields are unchanged.
 */
public final class PropertyRoomTypeUpdate {
    @JsonProperty("active") private Boolean active;

    @JsonProperty("amenities") private List<String> amenities;

    @JsonProperty("beds") private List<Bed> beds;

    @JsonProperty("cots") private Integer cots;

    @JsonProperty("description") private String description;

    @JsonProperty("name") private String name;

    @JsonProperty("photos") private List<String> photos;

    @JsonProperty("rate_plans") private List<PropertyRatePlanCreate> ratePlans;

    @JsonProperty("reference") private Optional<String> reference;

    @JsonProperty("rooms") private Integer rooms;

    @JsonProperty("season") private Optional<SeasonFactors> season;

    @JsonProperty("size_m2") private Integer sizeM2;

    @JsonProperty("sleeps") private Integer sleeps;

    /**
     * Whether it is on sale.
     */
    public PropertyRoomTypeUpdate active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * Short names, such as {@code balcony}.
     */
    public PropertyRoomTypeUpdate amenities(List<String> amenities) {
        this.amenities = amenities;
        return this;
    }

    /**
     * One entry for each bed in a room.
     */
    public PropertyRoomTypeUpdate beds(List<Bed> beds) {
        this.beds = beds;
        return this;
    }

    /**
     * So many children under 2 in a room do not count towards {@code sleeps}.
     */
    public PropertyRoomTypeUpdate cots(int cots) {
        this.cots = cots;
        return this;
    }

    /**
     * Plain text.
     */
    public PropertyRoomTypeUpdate description(String description) {
        this.description = description;
        return this;
    }

    /**
     * The name that guests see.
     */
    public PropertyRoomTypeUpdate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
     */
    public PropertyRoomTypeUpdate photos(List<String> photos) {
        this.photos = photos;
        return this;
    }

    /**
     * All rate plans on sale, by reference, else by name; any that are missing go off sale.
     */
    public PropertyRoomTypeUpdate ratePlans(List<PropertyRatePlanCreate> ratePlans) {
        this.ratePlans = ratePlans;
        return this;
    }

    /**
     * Your own reference, unique within the property. Imports find the room type by it. Null removes it.
     */
    public PropertyRoomTypeUpdate reference(String reference) {
        this.reference = Optional.ofNullable(reference);
        return this;
    }

    /**
     * The number of rooms.
     */
    public PropertyRoomTypeUpdate rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * Seasonal price factors; null removes them.
     */
    public PropertyRoomTypeUpdate season(SeasonFactors season) {
        this.season = Optional.ofNullable(season);
        return this;
    }

    /**
     * The floor area in square metres. In a request, 0 removes it.
     */
    public PropertyRoomTypeUpdate sizeM2(int sizeM2) {
        this.sizeM2 = sizeM2;
        return this;
    }

    /**
     * The most guests in one room.
     */
    public PropertyRoomTypeUpdate sleeps(int sleeps) {
        this.sleeps = sleeps;
        return this;
    }
}
