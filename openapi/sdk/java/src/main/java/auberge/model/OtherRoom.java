// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A room of a combination.
 */
public final class OtherRoom {
    @JsonProperty("rate_plan") private String ratePlan;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("room_type") private String roomType;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * The name of the rate plan.
     */
    public String ratePlan() {
        return ratePlan;
    }

    /** Sets {@link #ratePlan()}. */
    public OtherRoom ratePlan(String ratePlan) {
        this.ratePlan = ratePlan;
        return this;
    }

    /**
     * The id of the rate plan.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public OtherRoom ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }

    /**
     * The name of the room type.
     */
    public String roomType() {
        return roomType;
    }

    /** Sets {@link #roomType()}. */
    public OtherRoom roomType(String roomType) {
        this.roomType = roomType;
        return this;
    }

    /**
     * The id of the room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public OtherRoom roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
