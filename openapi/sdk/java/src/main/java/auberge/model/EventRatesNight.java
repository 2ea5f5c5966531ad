// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The prices and restrictions of a night.
 */
public final class EventRatesNight {
    @JsonProperty("closed_to_arrival") private boolean closedToArrival;

    @JsonProperty("closed_to_departure") private boolean closedToDeparture;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("min_stay") private int minStay;

    @JsonProperty("prices") private List<EventPrice> prices;

    @JsonProperty("rate_plan_restrictions") private List<RatePlanRestriction> ratePlanRestrictions;

    /**
     * No arrival on this day.
     */
    public boolean closedToArrival() {
        return closedToArrival;
    }

    /** Sets {@link #closedToArrival()}. */
    public EventRatesNight closedToArrival(boolean closedToArrival) {
        this.closedToArrival = closedToArrival;
        return this;
    }

    /**
     * No departure on this day.
     */
    public boolean closedToDeparture() {
        return closedToDeparture;
    }

    /** Sets {@link #closedToDeparture()}. */
    public EventRatesNight closedToDeparture(boolean closedToDeparture) {
        this.closedToDeparture = closedToDeparture;
        return this;
    }

    /**
     * The date on which the night begins.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public EventRatesNight date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The minimum stay of guests who arrive on this day, in nights.
     */
    public int minStay() {
        return minStay;
    }

    /** Sets {@link #minStay()}. */
    public EventRatesNight minStay(int minStay) {
        this.minStay = minStay;
        return this;
    }

    /**
     * The prices of a room by rate plan.
     */
    public List<EventPrice> prices() {
        return prices;
    }

    /** Sets {@link #prices()}. */
    public EventRatesNight prices(List<EventPrice> prices) {
        this.prices = prices;
        return this;
    }

    /**
     * The further restrictions of single rate plans; absent if there are none.
     */
    public List<RatePlanRestriction> ratePlanRestrictions() {
        return ratePlanRestrictions;
    }

    /** Sets {@link #ratePlanRestrictions()}. */
    public EventRatesNight ratePlanRestrictions(List<RatePlanRestriction> ratePlanRestrictions) {
        this.ratePlanRestrictions = ratePlanRestrictions;
        return this;
    }
}
