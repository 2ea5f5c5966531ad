// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ChannelReservationsApi {
    private final Transport transport;

    ChannelReservationsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Get a portal's reservation.
     *
     * With {@code channel:write}, one that you have delivered; with {@code reservations:read}, any of the hotel's. The further
     * parts of a long or large one have the ids {@code ID%2Fpart-2} and so on. 202 returns its message, if that has made
     * no reservation.
     *
     * Scope: {@code channel:write} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code exports:read} or {@code hotel:manage}.
     */
    public ChannelDelivery get(String hotelId, String channel, String externalId) {
        return get(hotelId, channel, externalId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelDelivery get(String hotelId, String channel, String externalId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/channel-reservations/{channel}/{external_id}",
                                      List.of(hotelId, channel, externalId), null, null, false),
                options, ChannelDelivery.class);
    }

    /**
     * Deliver a portal's reservation.
     *
     * Creates, changes or cancels it, with the portal's own prices. Safe to repeat, and in any order. A revision
     * applies only its differences from the last one, so the desk's changes stay, and it never refunds or charges.
     * Restrictions do not apply. If no room is left, it is still recorded: {@code warnings} has {@code overbooked}, and the
     * hotel is mailed. Once the guest has arrived, a cancellation no longer changes the stay, and after the stay no
     * revision does: {@code warnings} then has {@code not_applied}.
     *
     * 202 returns the stored {@code channel_message} instead, which need not be sent again. It waits for staff if it has
     * an unknown room type, another currency, or a change that clashes with the desk's, and while it is {@code requested}.
     * Its known rooms are taken meanwhile.
     *
     * More than 60 nights or 10 rooms become several reservations, with the references {@code ID}, {@code ID/part-2} and so on.
     * The response is the first, and {@code If-Match} takes its {@code ETag}.
     *
     * A reservation that another client or the hotel's connection has delivered gets 403, unless the token also has
     * {@code desk:write}.
     *
     * Scope: {@code channel:write} or {@code hotel:manage}.
     */
    public ChannelDelivery put(String hotelId, String channel, String externalId, ChannelReservation body) {
        return put(hotelId, channel, externalId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelDelivery put(String hotelId, String channel, String externalId, ChannelReservation body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/hotels/{hotel_id}/channel-reservations/{channel}/{external_id}",
                                      List.of(hotelId, channel, externalId), null, body, false),
                options, ChannelDelivery.class);
    }
}
