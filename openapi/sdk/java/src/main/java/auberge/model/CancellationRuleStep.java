// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A later cancellation fee of a rate plan.
 */
public final class CancellationRuleStep {
    @JsonProperty("hours_before") private int hoursBefore;

    @JsonProperty("penalty_nights") private Integer penaltyNights;

    @JsonProperty("penalty_percent") private Integer penaltyPercent;

    /**
     * The fee begins this many hours before check-in.
     */
    public int hoursBefore() {
        return hoursBefore;
    }

    /** Sets {@link #hoursBefore()}. */
    public CancellationRuleStep hoursBefore(int hoursBefore) {
        this.hoursBefore = hoursBefore;
        return this;
    }

    /**
     * The fee as the price of so many first nights.
     */
    public Integer penaltyNights() {
        return penaltyNights;
    }

    /** Sets {@link #penaltyNights()}. */
    public CancellationRuleStep penaltyNights(int penaltyNights) {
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
    public CancellationRuleStep penaltyPercent(int penaltyPercent) {
        this.penaltyPercent = penaltyPercent;
        return this;
    }
}
