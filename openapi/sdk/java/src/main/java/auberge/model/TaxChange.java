// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The progress of the latest change of a hotel's taxes.
 */
public final class TaxChange {
    @JsonProperty("changed_count") private int changedCount;

    @JsonProperty("remaining_count") private int remainingCount;

    /**
     * The number of reservations that have got other taxes.
     */
    public int changedCount() {
        return changedCount;
    }

    /** Sets {@link #changedCount()}. */
    public TaxChange changedCount(int changedCount) {
        this.changedCount = changedCount;
        return this;
    }

    /**
     * The number of reservations that are still to be checked; 0 when the change is complete.
     */
    public int remainingCount() {
        return remainingCount;
    }

    /** Sets {@link #remainingCount()}. */
    public TaxChange remainingCount(int remainingCount) {
        this.remainingCount = remainingCount;
        return this;
    }
}
