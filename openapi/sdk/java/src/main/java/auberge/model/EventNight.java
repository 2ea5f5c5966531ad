// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A night of {@code availability} or {@code rates}.
 */
public final class EventNight {
    @JsonProperty("closed_to_arrival") private Boolean closedToArrival;

    @JsonProperty("closed_to_departure") private Boolean closedToDeparture;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("min_stay") private Integer minStay;

    @JsonProperty("prices") private List<EventPrice> prices;

    @JsonProperty("rate_plan_restrictions") private List<RatePlanRestriction> ratePlanRestrictions;

    @JsonProperty("rooms_left") private Integer roomsLeft;

    /**
     * No arrival on this day. Only of {@code rates}.
     */
    public Boolean closedToArrival() {
        return closedToArrival;
    }

    /** Sets {@link #closedToArrival()}. */
    public EventNight closedToArrival(boolean closedToArrival) {
        this.closedToArrival = closedToArrival;
        return this;
    }

    /**
     * No departure on this day. Only of {@code rates}.
     */
    public Boolean closedToDeparture() {
        return closedToDeparture;
    }

    /** Sets {@link #closedToDeparture()}. */
    public EventNight closedToDeparture(boolean closedToDeparture) {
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
    public EventNight date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The minimum stay of guests who arrive on this day, in nights. Only of {@code rates}.
     */
    public Integer minStay() {
        return minStay;
    }

    /** Sets {@link #minStay()}. */
    public EventNight minStay(int minStay) {
        this.minStay = minStay;
        return this;
    }

    /**
     * The prices of a room by rate plan. Only of {@code rates}.
     */
    public List<EventPrice> prices() {
        return prices;
    }

    /** Sets {@link #prices()}. */
    public EventNight prices(List<EventPrice> prices) {
        this.prices = prices;
        return this;
    }

    /**
     * The further restrictions of single rate plans. Only of {@code rates}, and absent if there are none.
     */
    public List<RatePlanRestriction> ratePlanRestrictions() {
        return ratePlanRestrictions;
    }

    /** Sets {@link #ratePlanRestrictions()}. */
    public EventNight ratePlanRestrictions(List<RatePlanRestriction> ratePlanRestrictions) {
        this.ratePlanRestrictions = ratePlanRestrictions;
        return this;
    }

    /**
     * The number of rooms that can be sold; 0 while the night is not sold. Only of {@code availability}.
     */
    public Integer roomsLeft() {
        return roomsLeft;
    }

    /** Sets {@link #roomsLeft()}. */
    public EventNight roomsLeft(int roomsLeft) {
        this.roomsLeft = roomsLeft;
        return this;
    }
}
