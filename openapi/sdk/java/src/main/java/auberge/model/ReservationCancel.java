// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How to cancel a reservation.
 */
public final class ReservationCancel {
    @JsonProperty("penalty") private Money penalty;

    /**
     * The cancellation fee that the hotel keeps, at most the amount paid, or the price if the guest may pay later.
     * Only for the hotel, which by default keeps nothing; guests and partners pay the fee that the policy sets.
     */
    public Money penalty() {
        return penalty;
    }

    /** Sets {@link #penalty()}. */
    public ReservationCancel penalty(Money penalty) {
        this.penalty = penalty;
        return this;
    }
}
