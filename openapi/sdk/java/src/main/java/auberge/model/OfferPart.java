// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Equal rooms in a combination.
 */
public final class OfferPart {
    @JsonProperty("children") private List<Integer> children;

    @JsonProperty("guests") private int guests;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("rate_plan_name") private String ratePlanName;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("room_type_name") private String roomTypeName;

    @JsonProperty("rooms") private int rooms;

    @JsonProperty("total") private Money total;

    /**
     * The age of each child.
     */
    public List<Integer> children() {
        return children;
    }

    /** Sets {@link #children()}. */
    public OfferPart children(List<Integer> children) {
        this.children = children;
        return this;
    }

    /**
     * The number of guests, with the children.
     */
    public int guests() {
        return guests;
    }

    /** Sets {@link #guests()}. */
    public OfferPart guests(int guests) {
        this.guests = guests;
        return this;
    }

    /**
     * The rate plan.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public OfferPart ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }

    /**
     * The name of the rate plan.
     */
    public String ratePlanName() {
        return ratePlanName;
    }

    /** Sets {@link #ratePlanName()}. */
    public OfferPart ratePlanName(String ratePlanName) {
        this.ratePlanName = ratePlanName;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public OfferPart roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The name of the room type.
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public OfferPart roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }

    /**
     * The number of rooms.
     */
    public int rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public OfferPart rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * The price of these rooms with their taxes, without extras.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public OfferPart total(Money total) {
        this.total = total;
        return this;
    }
}
