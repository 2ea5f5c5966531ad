// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * Limits on the stays of a rate plan that begin on some days, or for {@code closed_to_departure}, end on them.
 */
public final class StayRestriction {
    @JsonProperty("closed_to_arrival") private Boolean closedToArrival;

    @JsonProperty("closed_to_departure") private Boolean closedToDeparture;

    @JsonProperty("max_stay") private Integer maxStay;

    @JsonProperty("min_stay") private Integer minStay;

    @JsonProperty("valid_from") private LocalDate validFrom;

    @JsonProperty("valid_until") private LocalDate validUntil;

    @JsonProperty("weekdays") private List<Weekday> weekdays;

    /**
     * Whether no stay can begin on these days.
     */
    public Boolean closedToArrival() {
        return closedToArrival;
    }

    /** Sets {@link #closedToArrival()}. */
    public StayRestriction closedToArrival(boolean closedToArrival) {
        this.closedToArrival = closedToArrival;
        return this;
    }

    /**
     * Whether no stay can end on these days.
     */
    public Boolean closedToDeparture() {
        return closedToDeparture;
    }

    /** Sets {@link #closedToDeparture()}. */
    public StayRestriction closedToDeparture(boolean closedToDeparture) {
        this.closedToDeparture = closedToDeparture;
        return this;
    }

    /**
     * The most nights.
     */
    public Integer maxStay() {
        return maxStay;
    }

    /** Sets {@link #maxStay()}. */
    public StayRestriction maxStay(int maxStay) {
        this.maxStay = maxStay;
        return this;
    }

    /**
     * The fewest nights.
     */
    public Integer minStay() {
        return minStay;
    }

    /** Sets {@link #minStay()}. */
    public StayRestriction minStay(int minStay) {
        this.minStay = minStay;
        return this;
    }

    /**
     * The first day or night.
     */
    public LocalDate validFrom() {
        return validFrom;
    }

    /** Sets {@link #validFrom()}. */
    public StayRestriction validFrom(LocalDate validFrom) {
        this.validFrom = validFrom;
        return this;
    }

    /**
     * The last day or night.
     */
    public LocalDate validUntil() {
        return validUntil;
    }

    /** Sets {@link #validUntil()}. */
    public StayRestriction validUntil(LocalDate validUntil) {
        this.validUntil = validUntil;
        return this;
    }

    /**
     * Only these days of the week, or the nights that begin on them. Absent: all.
     */
    public List<Weekday> weekdays() {
        return weekdays;
    }

    /** Sets {@link #weekdays()}. */
    public StayRestriction weekdays(List<Weekday> weekdays) {
        this.weekdays = weekdays;
        return this;
    }
}
