// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A room type: rooms that are sold as equal.
 */
public final class RoomType {
    @JsonProperty("cots") private int cots;

    @JsonProperty("id") private String id;

    @JsonProperty("name") private String name;

    @JsonProperty("rate_plans") private List<RatePlan> ratePlans;

    @JsonProperty("sleeps") private int sleeps;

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
