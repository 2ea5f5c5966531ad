// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The answer to a problem of a message.
 */
public final class ChannelMessageResolve {
    @JsonProperty("action") private ChannelMessageAction action;

    @JsonProperty("amounts") private ChannelAmounts amounts;

    @JsonProperty("channel_price") private Money channelPrice;

    @JsonProperty("hotel_price") private Money hotelPrice;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("room_code") private String roomCode;

    @JsonProperty("room_type_id") private String roomTypeId;

    /**
     * {@code keep_desk} and {@code take_channel} decide all its clashes. {@code dismiss} leaves the rest of the message to be entered
     * by hand. {@code accept} answers its {@code doubts}; an unknown status then counts as confirmed.
     */
    public ChannelMessageAction action() {
        return action;
    }

    /** Sets {@link #action()}. */
    public ChannelMessageResolve action(ChannelMessageAction action) {
        this.action = action;
        return this;
    }

    /**
     * For {@code accept}: the right amounts, which need {@code refunds:write}. One that is absent stays as it was read.
     */
    public ChannelAmounts amounts() {
        return amounts;
    }

    /** Sets {@link #amounts()}. */
    public ChannelMessageResolve amounts(ChannelAmounts amounts) {
        this.amounts = amounts;
        return this;
    }

    /**
     * For {@code set_rate}: any amount in the portal's currency, such as 100.00.
     */
    public Money channelPrice() {
        return channelPrice;
    }

    /** Sets {@link #channelPrice()}. */
    public ChannelMessageResolve channelPrice(Money channelPrice) {
        this.channelPrice = channelPrice;
        return this;
    }

    /**
     * For {@code set_rate}: its value in the property's currency.
     */
    public Money hotelPrice() {
        return hotelPrice;
    }

    /** Sets {@link #hotelPrice()}. */
    public ChannelMessageResolve hotelPrice(Money hotelPrice) {
        this.hotelPrice = hotelPrice;
        return this;
    }

    /**
     * For {@code same_booking} and {@code other_booking}: that of the problem.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public ChannelMessageResolve reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * For {@code map_room}: that of the problem.
     */
    public String roomCode() {
        return roomCode;
    }

    /** Sets {@link #roomCode()}. */
    public ChannelMessageResolve roomCode(String roomCode) {
        this.roomCode = roomCode;
        return this;
    }

    /**
     * For {@code map_room}: the property's room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public ChannelMessageResolve roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }
}
