// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The terms of an early departure.
 */
public final class ReservationCheckOut {
    @JsonProperty("fee") private Money fee;

    @JsonProperty("keep_price") private Boolean keepPrice;

    /**
     * The fee for the nights that are left, up to their price. 0 waives it. By default that of the cancellation
     * policy.
     */
    public Money fee() {
        return fee;
    }

    /** Sets {@link #fee()}. */
    public ReservationCheckOut fee(Money fee) {
        this.fee = fee;
        return this;
    }

    /**
     * In place of {@code fee}: the guest pays for all nights, without the tourist taxes of those that are left. After the
     * booked departure: the nights since cost nothing.
     */
    public Boolean keepPrice() {
        return keepPrice;
    }

    /** Sets {@link #keepPrice()}. */
    public ReservationCheckOut keepPrice(boolean keepPrice) {
        this.keepPrice = keepPrice;
        return this;
    }
}
