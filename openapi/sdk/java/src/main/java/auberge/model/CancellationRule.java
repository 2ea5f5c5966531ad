// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The cancellation terms of a rate plan. A fee is in percent or in nights, and excludes tourist taxes and
 * extras.
 */
public final class CancellationRule {
    @JsonProperty("fee_nights") private Integer feeNights;

    @JsonProperty("fee_percent") private Integer feePercent;

    @JsonProperty("free_until_hours") private Integer freeUntilHours;

    @JsonProperty("steps") private List<CancellationRuleStep> steps;

    /**
     * The fee as the price of so many first nights.
     */
    public Integer feeNights() {
        return feeNights;
    }

    /** Sets {@link #feeNights()}. */
    public CancellationRule feeNights(int feeNights) {
        this.feeNights = feeNights;
        return this;
    }

    /**
     * The fee in percent of the price. Required without {@code fee_nights}, and 0 or absent with it.
     */
    public Integer feePercent() {
        return feePercent;
    }

    /** Sets {@link #feePercent()}. */
    public CancellationRule feePercent(int feePercent) {
        this.feePercent = feePercent;
        return this;
    }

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
