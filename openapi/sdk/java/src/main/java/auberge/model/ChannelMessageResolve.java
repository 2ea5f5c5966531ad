// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A choice among the answers that a message offers.
 */
public final class ChannelMessageResolve {
    @JsonProperty("action") private ChannelMessageAction action;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * {@code keep_desk} and {@code take_channel} decide all its clashes. {@code dismiss} leaves the rest of the message to be entered
     * by hand.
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
     * The import that {@code same_booking} or {@code other_booking} is about: a message can resemble several.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public ChannelMessageResolve reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
