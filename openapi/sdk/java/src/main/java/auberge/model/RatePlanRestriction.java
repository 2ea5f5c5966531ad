// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The restrictions that the calendar has for one rate plan on a day, in addition to those of the room type.
 */
public final class RatePlanRestriction {
    @JsonProperty("closed") private boolean closed;

    @JsonProperty("closed_to_arrival") private boolean closedToArrival;

    @JsonProperty("closed_to_departure") private boolean closedToDeparture;

    @JsonProperty("max_stay") private Integer maxStay;

    @JsonProperty("min_stay") private int minStay;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    /**
     * Whether the night is closed for sale.
     */
    public boolean closed() {
        return closed;
    }

    /** Sets {@link #closed()}. */
    public RatePlanRestriction closed(boolean closed) {
        this.closed = closed;
        return this;
    }

    /**
     * Whether the day is closed to arrival.
     */
    public boolean closedToArrival() {
        return closedToArrival;
    }

    /** Sets {@link #closedToArrival()}. */
    public RatePlanRestriction closedToArrival(boolean closedToArrival) {
        this.closedToArrival = closedToArrival;
        return this;
    }

    /**
     * Whether the day is closed to departure.
     */
    public boolean closedToDeparture() {
        return closedToDeparture;
    }

    /** Sets {@link #closedToDeparture()}. */
    public RatePlanRestriction closedToDeparture(boolean closedToDeparture) {
        this.closedToDeparture = closedToDeparture;
        return this;
    }

    /**
     * The maximum stay of guests who arrive on this day, in nights.
     */
    public Integer maxStay() {
        return maxStay;
    }

    /** Sets {@link #maxStay()}. */
    public RatePlanRestriction maxStay(int maxStay) {
        this.maxStay = maxStay;
        return this;
    }

    /**
     * The minimum stay of guests who arrive on this day, in nights.
     */
    public int minStay() {
        return minStay;
    }

    /** Sets {@link #minStay()}. */
    public RatePlanRestriction minStay(int minStay) {
        this.minStay = minStay;
        return this;
    }

    /**
     * The rate plan.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public RatePlanRestriction ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }
}
