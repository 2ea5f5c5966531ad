// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The amounts of a portal's booking.
 */
public final class ChannelAmounts {
    @JsonProperty("cancellation_fee") private Money cancellationFee;

    @JsonProperty("collected") private Money collected;

    @JsonProperty("commission") private Money commission;

    @JsonProperty("included_tourist_tax") private Money includedTouristTax;

    @JsonProperty("paid") private Money paid;

    @JsonProperty("total") private Money total;

    /**
     * The fee of a cancellation or a no-show.
     */
    public Money cancellationFee() {
        return cancellationFee;
    }

    /** Sets {@link #cancellationFee()}. */
    public ChannelAmounts cancellationFee(Money cancellationFee) {
        this.cancellationFee = cancellationFee;
        return this;
    }

    /**
     * The amount that the portal collects.
     */
    public Money collected() {
        return collected;
    }

    /** Sets {@link #collected()}. */
    public ChannelAmounts collected(Money collected) {
        this.collected = collected;
        return this;
    }

    /**
     * The portal's commission.
     */
    public Money commission() {
        return commission;
    }

    /** Sets {@link #commission()}. */
    public ChannelAmounts commission(Money commission) {
        this.commission = commission;
        return this;
    }

    /**
     * The tourist tax within that price.
     */
    public Money includedTouristTax() {
        return includedTouristTax;
    }

    /** Sets {@link #includedTouristTax()}. */
    public ChannelAmounts includedTouristTax(Money includedTouristTax) {
        this.includedTouristTax = includedTouristTax;
        return this;
    }

    /**
     * The amount that was paid to the hotel at the channel manager.
     */
    public Money paid() {
        return paid;
    }

    /** Sets {@link #paid()}. */
    public ChannelAmounts paid(Money paid) {
        this.paid = paid;
        return this;
    }

    /**
     * The price of all its rooms.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public ChannelAmounts total(Money total) {
        this.total = total;
        return this;
    }
}
