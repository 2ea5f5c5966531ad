// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * Changes to each night of a range. Absent members are unchanged.
 */
public final class CalendarUpdate {
    @JsonProperty("allow_zero_price") private Boolean allowZeroPrice;

    @JsonProperty("closed_to_arrival") private Boolean closedToArrival;

    @JsonProperty("closed_to_departure") private Boolean closedToDeparture;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("min_stay") private Integer minStay;

    @JsonProperty("prices") private List<NightPriceUpdate> prices;

    @JsonProperty("rate_plan_restrictions") private List<RatePlanRestrictionUpdate> ratePlanRestrictions;

    @JsonProperty("rooms") private Optional<Integer> rooms;

    @JsonProperty("stop_sell") private Boolean stopSell;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("weekdays") private List<Weekday> weekdays;

    /**
     * Whether a price of 0 is meant. Otherwise it is refused.
     */
    public CalendarUpdate allowZeroPrice(boolean allowZeroPrice) {
        this.allowZeroPrice = allowZeroPrice;
        return this;
    }

    /**
     * Whether these days are closed to arrival.
     */
    public CalendarUpdate closedToArrival(boolean closedToArrival) {
        this.closedToArrival = closedToArrival;
        return this;
    }

    /**
     * Whether these days are closed to departure.
     */
    public CalendarUpdate closedToDeparture(boolean closedToDeparture) {
        this.closedToDeparture = closedToDeparture;
        return this;
    }

    /**
     * The first night.
     */
    public CalendarUpdate from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The minimum stay of guests who arrive on these days, in nights.
     */
    public CalendarUpdate minStay(int minStay) {
        this.minStay = minStay;
        return this;
    }

    /**
     * Prices of rate plans.
     */
    public CalendarUpdate prices(List<NightPriceUpdate> prices) {
        this.prices = prices;
        return this;
    }

    /**
     * Restrictions of single rate plans. They apply in addition to those of the room type.
     */
    public CalendarUpdate ratePlanRestrictions(List<RatePlanRestrictionUpdate> ratePlanRestrictions) {
        this.ratePlanRestrictions = ratePlanRestrictions;
        return this;
    }

    /**
     * The number of rooms; null: the room type's own number again.
     */
    public CalendarUpdate rooms(Integer rooms) {
        this.rooms = Optional.ofNullable(rooms);
        return this;
    }

    /**
     * Whether the nights are closed for sale.
     */
    public CalendarUpdate stopSell(boolean stopSell) {
        this.stopSell = stopSell;
        return this;
    }

    /**
     * The last night, included.
     */
    public CalendarUpdate to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * Only these days of the week; all by default.
     */
    public CalendarUpdate weekdays(List<Weekday> weekdays) {
        this.weekdays = weekdays;
        return this;
    }
}
