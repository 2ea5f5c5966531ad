// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The price of a child for a night, in addition to the room.
 */
public final class ChildAmount {
    @JsonProperty("amount") private long amount;

    @JsonProperty("below_age") private int belowAge;

    /**
     * In minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ChildAmount amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * It is for children below this age who are too old for the previous one.
     */
    public int belowAge() {
        return belowAge;
    }

    /** Sets {@link #belowAge()}. */
    public ChildAmount belowAge(int belowAge) {
        this.belowAge = belowAge;
        return this;
    }
}
