// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A rate of exchange.
 */
public final class ChannelMessageRate {
    @JsonProperty("channel_price") private Money channelPrice;

    @JsonProperty("hotel_price") private Money hotelPrice;

    /**
     * Any amount in the portal's currency, such as 100.00.
     */
    public Money channelPrice() {
        return channelPrice;
    }

    /** Sets {@link #channelPrice()}. */
    public ChannelMessageRate channelPrice(Money channelPrice) {
        this.channelPrice = channelPrice;
        return this;
    }

    /**
     * Its value in the hotel's currency.
     */
    public Money hotelPrice() {
        return hotelPrice;
    }

    /** Sets {@link #hotelPrice()}. */
    public ChannelMessageRate hotelPrice(Money hotelPrice) {
        this.hotelPrice = hotelPrice;
        return this;
    }
}
