// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A rule of a rate plan that amounts by night cannot express.
 */
public final class InexpressibleRule {
    @JsonProperty("kind") private InexpressibleRuleKind kind;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * The rule that the amounts are without.
     */
    public InexpressibleRuleKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public InexpressibleRule kind(InexpressibleRuleKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The rate plan.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public InexpressibleRule ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public InexpressibleRule roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
