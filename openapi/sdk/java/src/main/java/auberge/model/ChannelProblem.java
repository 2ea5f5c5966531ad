// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A reason for which a message needs staff.
 */
public final class ChannelProblem {
    @JsonProperty("channel_stay") private ClashingStay channelStay;

    @JsonProperty("channel_text") private String channelText;

    @JsonProperty("currency") private String currency;

    @JsonProperty("desk_stay") private ClashingStay deskStay;

    @JsonProperty("guest_field") private ChannelGuestField guestField;

    @JsonProperty("kind") private ChannelProblemKind kind;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("room_code") private String roomCode;

    /**
     * The portal's side, unless the portal has cancelled it.
     */
    public ClashingStay channelStay() {
        return channelStay;
    }

    /** Sets {@link #channelStay()}. */
    public ChannelProblem channelStay(ClashingStay channelStay) {
        this.channelStay = channelStay;
        return this;
    }

    /**
     * The portal's text.
     */
    public String channelText() {
        return channelText;
    }

    /** Sets {@link #channelText()}. */
    public ChannelProblem channelText(String channelText) {
        this.channelText = channelText;
        return this;
    }

    /**
     * For {@code currency}: the one that needs a rate of exchange.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public ChannelProblem currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * For a {@code clash} about a room: the desk's side, unless the desk has cancelled it.
     */
    public ClashingStay deskStay() {
        return deskStay;
    }

    /** Sets {@link #deskStay()}. */
    public ChannelProblem deskStay(ClashingStay deskStay) {
        this.deskStay = deskStay;
        return this;
    }

    /**
     * For a {@code clash} about a text: which one. The reservation has the desk's.
     */
    public ChannelGuestField guestField() {
        return guestField;
    }

    /** Sets {@link #guestField()}. */
    public ChannelProblem guestField(ChannelGuestField guestField) {
        this.guestField = guestField;
        return this;
    }

    /**
     * In a {@code clash}, the desk and the portal have changed the same thing. An {@code invalid} message can only be dismissed.
     * A {@code requested} booking holds its rooms and is no sale yet. For {@code not_understood}, see {@code doubts}.
     */
    public ChannelProblemKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ChannelProblem kind(ChannelProblemKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * For {@code resembles_import}: the imported reservation that may be this booking. {@code desk_stay} has its dates and
     * price.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public ChannelProblem reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * For {@code unmapped_room}: the sender's name or id of the room type.
     */
    public String roomCode() {
        return roomCode;
    }

    /** Sets {@link #roomCode()}. */
    public ChannelProblem roomCode(String roomCode) {
        this.roomCode = roomCode;
        return this;
    }
}
