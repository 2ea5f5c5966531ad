// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How to cancel one room.
 */
public final class StayCancel {
    @JsonProperty("penalty") private Money penalty;

    /**
     * The cancellation fee that the hotel keeps. Only for the hotel, which by default keeps nothing; guests and
     * partners pay the fee that the room's policy sets.
     */
    public Money penalty() {
        return penalty;
    }

    /** Sets {@link #penalty()}. */
    public StayCancel penalty(Money penalty) {
        this.penalty = penalty;
        return this;
    }
}
