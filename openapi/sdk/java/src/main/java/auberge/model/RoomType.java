// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A room type: rooms that are sold as equal.
 */
public final class RoomType {
    @JsonProperty("amenities") private List<String> amenities;

    @JsonProperty("beds") private List<Bed> beds;

    @JsonProperty("cots") private int cots;

    @JsonProperty("description") private String description;

    @JsonProperty("id") private String id;

    @JsonProperty("name") private String name;

    @JsonProperty("photos") private List<String> photos;

    @JsonProperty("rate_plans") private List<RatePlan> ratePlans;

    @JsonProperty("size_m2") private Integer sizeM2;

    @JsonProperty("sleeps") private int sleeps;

    /**
     * Identifiers such as {@code balcony}, sorted.
     */
    public List<String> amenities() {
        return amenities;
    }

    /** Sets {@link #amenities()}. */
    public RoomType amenities(List<String> amenities) {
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
    public RoomType beds(List<Bed> beds) {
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
    public RoomType cots(int cots) {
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
    public RoomType description(String description) {
        this.description = description;
        return this;
    }

    /**
     * The id.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public RoomType id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public RoomType name(String name) {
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
    public RoomType photos(List<String> photos) {
        this.photos = photos;
        return this;
    }

    /**
     * The rate plans that can be booked.
     */
    public List<RatePlan> ratePlans() {
        return ratePlans;
    }

    /** Sets {@link #ratePlans()}. */
    public RoomType ratePlans(List<RatePlan> ratePlans) {
        this.ratePlans = ratePlans;
        return this;
    }

    /**
     * The floor area in square metres. In a request, 0 removes it.
     */
    public Integer sizeM2() {
        return sizeM2;
    }

    /** Sets {@link #sizeM2()}. */
    public RoomType sizeM2(int sizeM2) {
        this.sizeM2 = sizeM2;
        return this;
    }

    /**
     * The greatest number of guests in one room.
     */
    public int sleeps() {
        return sleeps;
    }

    /** Sets {@link #sleeps()}. */
    public RoomType sleeps(int sleeps) {
        this.sleeps = sleeps;
        return this;
    }
}
