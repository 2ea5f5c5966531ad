// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The right value of an amount from another system.
 */
public final class ExternalAmountCorrect {
    @JsonProperty("amount") private long amount;

    @JsonProperty("kind") private ExternalAmountKind kind;

    /**
     * Its whole new value in minor units, and not the difference. It can be 0.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ExternalAmountCorrect amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The amount to correct.
     */
    public ExternalAmountKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ExternalAmountCorrect kind(ExternalAmountKind kind) {
        this.kind = kind;
        return this;
    }
}
