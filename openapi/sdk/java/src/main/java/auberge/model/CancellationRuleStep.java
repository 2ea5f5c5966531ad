// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A later cancellation fee of a rate plan.
 */
public final class CancellationRuleStep {
    @JsonProperty("fee_nights") private Integer feeNights;

    @JsonProperty("fee_percent") private Integer feePercent;

    @JsonProperty("hours_before") private int hoursBefore;

    /**
     * The fee as the price of so many first nights.
     */
    public Integer feeNights() {
        return feeNights;
    }

    /** Sets {@link #feeNights()}. */
    public CancellationRuleStep feeNights(int feeNights) {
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
    public CancellationRuleStep feePercent(int feePercent) {
        this.feePercent = feePercent;
        return this;
    }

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
}
