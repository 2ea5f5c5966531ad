// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A charge of the saved card.
 */
public final class SavedCardCharge {
    @JsonProperty("amount") private Long amount;

    /**
     * A part of the balance, in minor units. By default as much of {@code payment.now} as the guest has agreed to.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public SavedCardCharge amount(long amount) {
        this.amount = amount;
        return this;
    }
}
