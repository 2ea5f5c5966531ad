// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A price that staff has agreed with the guest.
 */
public final class PriceAgreement {
    @JsonProperty("amount") private long amount;

    @JsonProperty("offer") private String offer;

    @JsonProperty("per") private AgreedPriceUnit per;

    @JsonProperty("stay_id") private String stayId;

    /**
     * In minor units, with the taxes that are part of the total. Extras are added to it.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public PriceAgreement amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * A sealed offer as for {@code changeReservation}, if the price is for other dates or rooms than those that are
     * booked.
     */
    public String offer() {
        return offer;
    }

    /** Sets {@link #offer()}. */
    public PriceAgreement offer(String offer) {
        this.offer = offer;
        return this;
    }

    /**
     * The unit of {@code amount}.
     */
    public AgreedPriceUnit per() {
        return per;
    }

    /** Sets {@link #per()}. */
    public PriceAgreement per(AgreedPriceUnit per) {
        this.per = per;
        return this;
    }

    /**
     * Of a reservation with several rooms: the only one whose price changes.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public PriceAgreement stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }
}
