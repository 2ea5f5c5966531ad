// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * How to change a stay.
 */
public final class ReservationChange {
    @JsonProperty("fee") private Money fee;

    @JsonProperty("keep_price") private Boolean keepPrice;

    @JsonProperty("offer") private String offer;

    /**
     * The part of the difference that the hotel keeps if the new stay costs less. Only for the hotel, which by
     * default keeps nothing.
     */
    public Money fee() {
        return fee;
    }

    /** Sets {@link #fee()}. */
    public ReservationChange fee(Money fee) {
        this.fee = fee;
        return this;
    }

    /**
     * Only for the hotel, in place of {@code fee}: the guest pays the old price, and a fee or a discount makes up for the
     * difference. Tourist taxes follow the new stay. It needs {@code refunds:write}.
     */
    public Boolean keepPrice() {
        return keepPrice;
    }

    /** Sets {@link #keepPrice()}. */
    public ReservationChange keepPrice(boolean keepPrice) {
        this.keepPrice = keepPrice;
        return this;
    }

    /**
     * The sealed offer of the new stay, from `GET /v1/hotels/{hotel_id}/offers{@code  with this }reservation_id`.
     */
    public String offer() {
        return offer;
    }

    /** Sets {@link #offer()}. */
    public ReservationChange offer(String offer) {
        this.offer = offer;
        return this;
    }
}
