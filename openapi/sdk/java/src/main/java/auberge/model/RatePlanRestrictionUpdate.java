// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Changes to the restrictions of one rate plan. Absent members are unchanged.
 */
public final class RatePlanRestrictionUpdate {
    @JsonProperty("closed") private Boolean closed;

    @JsonProperty("closed_to_arrival") private Boolean closedToArrival;

    @JsonProperty("closed_to_departure") private Boolean closedToDeparture;

    @JsonProperty("max_stay") private Integer maxStay;

    @JsonProperty("min_stay") private Integer minStay;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    /**
     * Whether the nights are closed for sale.
     */
    public RatePlanRestrictionUpdate closed(boolean closed) {
        this.closed = closed;
        return this;
    }

    /**
     * Whether these days are closed to arrival.
     */
    public RatePlanRestrictionUpdate closedToArrival(boolean closedToArrival) {
        this.closedToArrival = closedToArrival;
        return this;
    }

    /**
     * Whether these days are closed to departure.
     */
    public RatePlanRestrictionUpdate closedToDeparture(boolean closedToDeparture) {
        this.closedToDeparture = closedToDeparture;
        return this;
    }

    /**
     * The maximum stay of guests who arrive on these days, in nights; 0 removes it.
     */
    public RatePlanRestrictionUpdate maxStay(int maxStay) {
        this.maxStay = maxStay;
        return this;
    }

    /**
     * The minimum stay of guests who arrive on these days, in nights.
     */
    public RatePlanRestrictionUpdate minStay(int minStay) {
        this.minStay = minStay;
        return this;
    }

    /**
     * The rate plan.
     */
    public RatePlanRestrictionUpdate ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }
}
