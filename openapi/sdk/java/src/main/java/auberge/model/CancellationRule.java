// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The cancellation terms of a rate plan. A fee is in percent or in nights, and excludes tourist taxes and
 * extras.
 */
public final class CancellationRule {
    @JsonProperty("free_until_hours") private Integer freeUntilHours;

    @JsonProperty("penalty_nights") private Integer penaltyNights;

    @JsonProperty("penalty_percent") private Integer penaltyPercent;

    @JsonProperty("steps") private List<CancellationRuleStep> steps;

    /**
     * Cancellation is free until this many hours before check-in begins on the day of arrival; absent: never free.
     */
    public Integer freeUntilHours() {
        return freeUntilHours;
    }

    /** Sets {@link #freeUntilHours()}. */
    public CancellationRule freeUntilHours(int freeUntilHours) {
        this.freeUntilHours = freeUntilHours;
        return this;
    }

    /**
     * The fee as the price of so many first nights.
     */
    public Integer penaltyNights() {
        return penaltyNights;
    }

    /** Sets {@link #penaltyNights()}. */
    public CancellationRule penaltyNights(int penaltyNights) {
        this.penaltyNights = penaltyNights;
        return this;
    }

    /**
     * The fee in percent of the price. Required without {@code penalty_nights}, and 0 or absent with it.
     */
    public Integer penaltyPercent() {
        return penaltyPercent;
    }

    /** Sets {@link #penaltyPercent()}. */
    public CancellationRule penaltyPercent(int penaltyPercent) {
        this.penaltyPercent = penaltyPercent;
        return this;
    }

    /**
     * Higher fees that begin later, the earliest first. The highest fee that has begun applies.
     */
    public List<CancellationRuleStep> steps() {
        return steps;
    }

    /** Sets {@link #steps()}. */
    public CancellationRule steps(List<CancellationRuleStep> steps) {
        this.steps = steps;
        return this;
    }
}
