// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A portal's booking, and an import that may be the same.
 */
public final class ChannelPreviewPair {
    @JsonProperty("channel") private String channel;

    @JsonProperty("external_id") private String externalId;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * The portal.
     */
    public String channel() {
        return channel;
    }

    /** Sets {@link #channel()}. */
    public ChannelPreviewPair channel(String channel) {
        this.channel = channel;
        return this;
    }

    /**
     * The id of the booking there.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelPreviewPair externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * The imported reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public ChannelPreviewPair reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
