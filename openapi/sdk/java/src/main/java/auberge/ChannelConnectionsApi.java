// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ChannelConnectionsApi {
    private final Transport transport;

    ChannelConnectionsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Close the rooms and switch off.
     *
     * Closes all nights of the mapped rooms at the channel manager, and removes their prices. The connection is on
     * and {@code closing} until that was read back, which takes a few minutes, and then switches itself off. Setting
     * {@code active} ends this at once.
     *
     * Scope: {@code connections:write} or {@code hotel:manage}.
     */
    public ChannelConnection close(String hotelId) {
        return close(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelConnection close(String hotelId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/channel-connection/close", List.of(hotelId), null, null, true),
                options, ChannelConnection.class);
    }

    /**
     * Compare with the channel manager now.
     *
     * Has its listings read again. If the connection is on, all nights and bookings are compared too, as they are
     * daily. The result is in the connection once {@code comparing} is false.
     *
     * Scope: {@code connections:write} or {@code hotel:manage}.
     */
    public void compare(String hotelId) {
        compare(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void compare(String hotelId, RequestOptions options) {
        transport.sendForBytes(
                new Call("POST", "/v1/hotels/{hotel_id}/channel-connection/compare", List.of(hotelId), null, null, true), options);
    }

    /**
     * Disconnect the channel manager.
     *
     * Deletes the mapping and revokes the tokens. Reservations stay. The channel manager keeps selling with its last
     * values.
     *
     * Scope: {@code connections:write} or {@code hotel:manage}.
     */
    public void delete(String hotelId) {
        delete(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void delete(String hotelId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/hotels/{hotel_id}/channel-connection", List.of(hotelId), null, null, false), options);
    }

    /**
     * Get the connection to a channel manager.
     *
     * With the channel manager's listings, the mapping, the backlog, the differences and any failure. Tokens are
     * never returned.
     *
     * Scope: {@code connections:write} or {@code hotel:manage}.
     */
    public ChannelConnection get(String hotelId) {
        return get(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelConnection get(String hotelId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/channel-connection", List.of(hotelId), null, null, false), options,
                ChannelConnection.class);
    }

    /**
     * Preview what the channel manager gets.
     *
     * 14 nights of each mapped room, and notes on all 500 nights that are sent. Without a stored mapping, one is
     * suggested by names. 404 until a listing of the channel manager has been read.
     *
     * Scope: {@code connections:write} or {@code hotel:manage}.
     */
    public ChannelPreview preview(String hotelId) {
        return preview(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ChannelPreview preview(String hotelId, PreviewChannelConnectionParams params) {
        return preview(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelPreview preview(String hotelId, PreviewChannelConnectionParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/channel-connection/preview", List.of(hotelId), params, null, false),
                options, ChannelPreview.class);
    }

    /**
     * Replace the key of the channel manager's webhook.
     *
     * The old {@code webhook_url} stops working at once. Until the new one is entered at the channel manager, bookings
     * arrive by polling.
     *
     * Scope: {@code connections:write} or {@code hotel:manage}.
     */
    public ChannelConnection replaceWebhookKey(String hotelId) {
        return replaceWebhookKey(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelConnection replaceWebhookKey(String hotelId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/channel-connection/replace-webhook-key", List.of(hotelId), null, null, true),
                options, ChannelConnection.class);
    }

    /**
     * Connect a channel manager.
     *
     * Exchanges an invite code of Beds24 for tokens, and reads the account's listings. If that takes more than a few
     * seconds, the {@code status} is still {@code connecting}. A refused code is the connection's {@code failure}. An existing
     * connection keeps its mapping. The connection has not been tried against the live service of Beds24.
     *
     * Scope: {@code connections:write} or {@code hotel:manage}.
     */
    public ChannelConnection set(String hotelId, ChannelConnectionCreate body) {
        return set(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelConnection set(String hotelId, ChannelConnectionCreate body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/hotels/{hotel_id}/channel-connection", List.of(hotelId), null, body, false), options,
                ChannelConnection.class);
    }

    /**
     * Map rooms and rates, or switch the connection.
     *
     * While it is on, the availability, prices and restrictions of the mapped rooms are overwritten at the channel
     * manager, and its bookings become reservations. A room that leaves the mapping is closed there.
     *
     * Scope: {@code connections:write} or {@code hotel:manage}.
     */
    public ChannelConnection update(String hotelId, ChannelConnectionUpdate body) {
        return update(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelConnection update(String hotelId, ChannelConnectionUpdate body, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/hotels/{hotel_id}/channel-connection", List.of(hotelId), null, body, false), options,
                ChannelConnection.class);
    }
}
