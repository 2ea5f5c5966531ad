// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A room of a combination.
 */
public final class OtherRoom {
    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("rate_plan_name") private String ratePlanName;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("room_type_name") private String roomTypeName;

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
     * The name of the rate plan.
     */
    public String ratePlanName() {
        return ratePlanName;
    }

    /** Sets {@link #ratePlanName()}. */
    public OtherRoom ratePlanName(String ratePlanName) {
        this.ratePlanName = ratePlanName;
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

    /**
     * The name of the room type.
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public OtherRoom roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }
}
