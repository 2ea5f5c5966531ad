// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The share of one charge in a discount.
 */
public final class FolioReduction {
    @JsonProperty("amount") private long amount;

    @JsonProperty("line_number") private int lineNumber;

    /**
     * In minor units, with its taxes and with the sign of the discount.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public FolioReduction amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The number of the charge's line.
     */
    public int lineNumber() {
        return lineNumber;
    }

    /** Sets {@link #lineNumber()}. */
    public FolioReduction lineNumber(int lineNumber) {
        this.lineNumber = lineNumber;
        return this;
    }
}
