// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How to cancel one room.
 */
public final class StayCancel {
    @JsonProperty("fee") private Money fee;

    @JsonProperty("refund_at_day_end") private Boolean refundAtDayEnd;

    /**
     * The cancellation fee that the hotel keeps. Only for the hotel, which by default keeps nothing; guests and
     * partners pay the fee that the room's policy sets.
     */
    public Money fee() {
        return fee;
    }

    /** Sets {@link #fee()}. */
    public StayCancel fee(Money fee) {
        this.fee = fee;
        return this;
    }

    /**
     * As for {@code cancelReservation}.
     */
    public Boolean refundAtDayEnd() {
        return refundAtDayEnd;
    }

    /** Sets {@link #refundAtDayEnd()}. */
    public StayCancel refundAtDayEnd(boolean refundAtDayEnd) {
        this.refundAtDayEnd = refundAtDayEnd;
        return this;
    }
}
