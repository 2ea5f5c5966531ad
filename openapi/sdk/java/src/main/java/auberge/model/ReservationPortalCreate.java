// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The portal that has sold a stay. A later message or file with the same {@code channel} and {@code external_id} finds the
 * reservation.
 */
public final class ReservationPortalCreate {
    @JsonProperty("channel") private String channel;

    @JsonProperty("collected") private Money collected;

    @JsonProperty("commission") private Money commission;

    @JsonProperty("external_id") private String externalId;

    /**
     * The name of the portal, which becomes the reservation's {@code source}. {@code Booking.com} and {@code booking} are the same.
     */
    public String channel() {
        return channel;
    }

    /** Sets {@link #channel()}. */
    public ReservationPortalCreate channel(String channel) {
        this.channel = channel;
        return this;
    }

    /**
     * The part of the rooms' price that the guest pays to the portal. By default it is unchanged, or 0. Another
     * amount needs {@code refunds:write}.
     */
    public Money collected() {
        return collected;
    }

    /** Sets {@link #collected()}. */
    public ReservationPortalCreate collected(Money collected) {
        this.collected = collected;
        return this;
    }

    /**
     * The portal's commission. By default it is unchanged, or 0. Another amount needs {@code refunds:write}.
     */
    public Money commission() {
        return commission;
    }

    /** Sets {@link #commission()}. */
    public ReservationPortalCreate commission(Money commission) {
        this.commission = commission;
        return this;
    }

    /**
     * The booking's number at the portal. It is also the reservation's {@code reference}, unless that has its own.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ReservationPortalCreate externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }
}
