// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The money of a booking in an export that is not yet settled with its portal.
 */
public final class RecordPortal {
    @JsonProperty("collected") private Money collected;

    @JsonProperty("commission") private Money commission;

    @JsonProperty("has_virtual_card") private boolean hasVirtualCard;

    /**
     * The part of the payments that the portal has collected and still owes.
     */
    public Money collected() {
        return collected;
    }

    /** Sets {@link #collected()}. */
    public RecordPortal collected(Money collected) {
        this.collected = collected;
        return this;
    }

    /**
     * The commission that the hotel still owes.
     */
    public Money commission() {
        return commission;
    }

    /** Sets {@link #commission()}. */
    public RecordPortal commission(Money commission) {
        this.commission = commission;
        return this;
    }

    /**
     * Whether the portal's virtual card is still to be charged.
     */
    public boolean hasVirtualCard() {
        return hasVirtualCard;
    }

    /** Sets {@link #hasVirtualCard()}. */
    public RecordPortal hasVirtualCard(boolean hasVirtualCard) {
        this.hasVirtualCard = hasVirtualCard;
        return this;
    }
}
