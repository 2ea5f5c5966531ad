// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.Map;

/**
 * A night of a rate plan.
 */
public final class AriNight {
    @JsonProperty("amounts") private Map<String, Long> amounts;

    @JsonProperty("available") private int available;

    @JsonProperty("closed") private boolean closed;

    @JsonProperty("closed_to_arrival") private boolean closedToArrival;

    @JsonProperty("closed_to_departure") private boolean closedToDeparture;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("max_stay") private Integer maxStay;

    @JsonProperty("min_stay") private int minStay;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * The price of a room by the number of adults, in minor units, with included taxes only. It is not sold to other
     * numbers.
     */
    public Map<String, Long> amounts() {
        return amounts;
    }

    /** Sets {@link #amounts()}. */
    public AriNight amounts(Map<String, Long> amounts) {
        this.amounts = amounts;
        return this;
    }

    /**
     * The number of rooms that can be sold. All rate plans of the room type share them.
     */
    public int available() {
        return available;
    }

    /** Sets {@link #available()}. */
    public AriNight available(int available) {
        this.available = available;
        return this;
    }

    /**
     * Whether no stay at this rate plan can contain the night.
     */
    public boolean closed() {
        return closed;
    }

    /** Sets {@link #closed()}. */
    public AriNight closed(boolean closed) {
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
    public AriNight closedToArrival(boolean closedToArrival) {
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
    public AriNight closedToDeparture(boolean closedToDeparture) {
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
    public AriNight date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The maximum stay of guests who arrive on this day, in nights. Absent: 60.
     */
    public Integer maxStay() {
        return maxStay;
    }

    /** Sets {@link #maxStay()}. */
    public AriNight maxStay(int maxStay) {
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
    public AriNight minStay(int minStay) {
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
    public AriNight ratePlanId(String ratePlanId) {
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
    public AriNight roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
