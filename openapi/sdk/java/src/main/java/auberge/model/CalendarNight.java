// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A night of a room type.
 */
public final class CalendarNight {
    @JsonProperty("blocked") private int blocked;

    @JsonProperty("closed_to_arrival") private boolean closedToArrival;

    @JsonProperty("closed_to_departure") private boolean closedToDeparture;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("min_stay") private int minStay;

    @JsonProperty("own_prices") private List<NightPrice> ownPrices;

    @JsonProperty("prices") private List<NightPrice> prices;

    @JsonProperty("rate_plan_restrictions") private List<RatePlanRestriction> ratePlanRestrictions;

    @JsonProperty("rooms") private Integer rooms;

    @JsonProperty("rooms_left") private int roomsLeft;

    @JsonProperty("stop_sell") private boolean stopSell;

    @JsonProperty("taken") private int taken;

    /**
     * The part of {@code taken} that definite blocks keep for their guests.
     */
    public int blocked() {
        return blocked;
    }

    /** Sets {@link #blocked()}. */
    public CalendarNight blocked(int blocked) {
        this.blocked = blocked;
        return this;
    }

    /**
     * Whether the day is closed to arrival.
     */
    public boolean closedToArrival() {
        return closedToArrival;
    }

    /** Sets {@link #closedToArrival()}. */
    public CalendarNight closedToArrival(boolean closedToArrival) {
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
    public CalendarNight closedToDeparture(boolean closedToDeparture) {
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
    public CalendarNight date(LocalDate date) {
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
    public CalendarNight minStay(int minStay) {
        this.minStay = minStay;
        return this;
    }

    /**
     * The prices that are set for this night. The others follow from the rate plan and the season.
     */
    public List<NightPrice> ownPrices() {
        return ownPrices;
    }

    /** Sets {@link #ownPrices()}. */
    public CalendarNight ownPrices(List<NightPrice> ownPrices) {
        this.ownPrices = ownPrices;
        return this;
    }

    /**
     * The prices of the rate plans.
     */
    public List<NightPrice> prices() {
        return prices;
    }

    /** Sets {@link #prices()}. */
    public CalendarNight prices(List<NightPrice> prices) {
        this.prices = prices;
        return this;
    }

    /**
     * The further restrictions that are set for single rate plans. For all that apply, see {@code getAri}.
     */
    public List<RatePlanRestriction> ratePlanRestrictions() {
        return ratePlanRestrictions;
    }

    /** Sets {@link #ratePlanRestrictions()}. */
    public CalendarNight ratePlanRestrictions(List<RatePlanRestriction> ratePlanRestrictions) {
        this.ratePlanRestrictions = ratePlanRestrictions;
        return this;
    }

    /**
     * The number of rooms, if it differs from the room type's own; null: the same.
     */
    public Integer rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public CalendarNight rooms(Integer rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * The number of rooms that can be sold, with the room type's {@code max_overbooking}; 0 while the night is closed.
     */
    public int roomsLeft() {
        return roomsLeft;
    }

    /** Sets {@link #roomsLeft()}. */
    public CalendarNight roomsLeft(int roomsLeft) {
        this.roomsLeft = roomsLeft;
        return this;
    }

    /**
     * Whether the night is closed for sale.
     */
    public boolean stopSell() {
        return stopSell;
    }

    /** Sets {@link #stopSell()}. */
    public CalendarNight stopSell(boolean stopSell) {
        this.stopSell = stopSell;
        return this;
    }

    /**
     * The number of rooms held, sold or blocked.
     */
    public int taken() {
        return taken;
    }

    /** Sets {@link #taken()}. */
    public CalendarNight taken(int taken) {
        this.taken = taken;
        return this;
    }
}
