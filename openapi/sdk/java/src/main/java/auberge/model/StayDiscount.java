// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A discount on all nights of a long stay.
 */
public final class StayDiscount {
    @JsonProperty("min_stay") private int minStay;

    @JsonProperty("percent") private double percent;

    /**
     * The fewest nights.
     */
    public int minStay() {
        return minStay;
    }

    /** Sets {@link #minStay()}. */
    public StayDiscount minStay(int minStay) {
        this.minStay = minStay;
        return this;
    }

    /**
     * The discount.
     */
    public double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public StayDiscount percent(double percent) {
        this.percent = percent;
        return this;
    }
}
