// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How to cancel a reservation.
 */
public final class ReservationCancel {
    @JsonProperty("fee") private Money fee;

    @JsonProperty("refund_at_day_end") private Boolean refundAtDayEnd;

    /**
     * The cancellation fee that the hotel keeps, at most the amount paid, or the price if the guest may pay later.
     * Only for the hotel, which by default keeps nothing; guests and partners pay the fee that the policy sets.
     */
    public Money fee() {
        return fee;
    }

    /** Sets {@link #fee()}. */
    public ReservationCancel fee(Money fee) {
        this.fee = fee;
        return this;
    }

    /**
     * For the hotel: the refund to a card waits for the end of the business day, so that a mistake can be reinstated
     * without it.
     */
    public Boolean refundAtDayEnd() {
        return refundAtDayEnd;
    }

    /** Sets {@link #refundAtDayEnd()}. */
    public ReservationCancel refundAtDayEnd(boolean refundAtDayEnd) {
        this.refundAtDayEnd = refundAtDayEnd;
        return this;
    }
}
