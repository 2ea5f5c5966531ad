// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class CancellationRuleUpdate {
    @JsonProperty("fee_nights") private Optional<Integer> feeNights;

    @JsonProperty("fee_percent") private Optional<Integer> feePercent;

    @JsonProperty("free_until_hours") private Optional<Integer> freeUntilHours;

    @JsonProperty("steps") private List<CancellationRuleStep> steps;

    /**
     * The fee as the price of so many first nights.
     */
    public CancellationRuleUpdate feeNights(Integer feeNights) {
        this.feeNights = Optional.ofNullable(feeNights);
        return this;
    }

    /**
     * The fee in percent of the price. Required without {@code fee_nights}, and 0 or absent with it.
     */
    public CancellationRuleUpdate feePercent(Integer feePercent) {
        this.feePercent = Optional.ofNullable(feePercent);
        return this;
    }

    /**
     * Cancellation is free until this many hours before check-in begins on the day of arrival; absent: never free.
     */
    public CancellationRuleUpdate freeUntilHours(Integer freeUntilHours) {
        this.freeUntilHours = Optional.ofNullable(freeUntilHours);
        return this;
    }

    /**
     * Higher fees that begin later, the earliest first. The highest fee that has begun applies.
     */
    public CancellationRuleUpdate steps(List<CancellationRuleStep> steps) {
        this.steps = steps;
        return this;
    }
}
