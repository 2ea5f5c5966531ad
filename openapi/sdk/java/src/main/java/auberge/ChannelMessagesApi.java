// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ChannelMessagesApi {
    private final Transport transport;

    ChannelMessagesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Accept a message with doubts.
     *
     * Answers its {@code doubts}; an unknown status then counts as confirmed. The body has the right amounts, which need
     * {@code refunds:write}. One that is absent stays as it was read. The response is that of {@code resolveChannelMessage}.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public ChannelMessage accept(String hotelId, String messageId) {
        return accept(hotelId, messageId, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public ChannelMessage accept(String hotelId, String messageId, ChannelAmounts body) {
        return accept(hotelId, messageId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelMessage accept(String hotelId, String messageId, ChannelAmounts body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/channel-messages/{message_id}/accept", List.of(hotelId, messageId),
                                      null, body, true),
                options, ChannelMessage.class);
    }

    /**
     * List the messages from portals.
     *
     * The latest message about each booking, the newest first. One that is applied or dismissed has no guest, and is
     * removed a month or two after the departure.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ChannelMessagePage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ChannelMessagePage list(String hotelId, ListChannelMessagesParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelMessagePage list(String hotelId, ListChannelMessagesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/channel-messages", List.of(hotelId), params, null, false), options,
                ChannelMessagePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<ChannelMessage> listAll(String hotelId, ListChannelMessagesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/channel-messages", List.of(hotelId), params, null, false),
                ChannelMessage.class, false);
    }

    /**
     * Map the room of a message.
     *
     * Answers the problem {@code unmapped_room}, also for the later revisions of this booking. The response is that of
     * {@code resolveChannelMessage}.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public ChannelMessage mapRoom(String hotelId, String messageId, ChannelMessageRoom body) {
        return mapRoom(hotelId, messageId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelMessage mapRoom(String hotelId, String messageId, ChannelMessageRoom body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/channel-messages/{message_id}/map-room", List.of(hotelId, messageId),
                                      null, body, true),
                options, ChannelMessage.class);
    }

    /**
     * Resolve a message from a portal.
     *
     * Decides its clashes, pairs it with an import, or dismisses it. Returns the message after it was applied again.
     * 404 if a later revision has replaced the message, and 409 if it has no such problem.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public ChannelMessage resolve(String hotelId, String messageId, ChannelMessageResolve body) {
        return resolve(hotelId, messageId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelMessage resolve(String hotelId, String messageId, ChannelMessageResolve body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/channel-messages/{message_id}/resolve", List.of(hotelId, messageId),
                                      null, body, true),
                options, ChannelMessage.class);
    }

    /**
     * Set the rate of exchange of a message.
     *
     * Answers the problem {@code currency}, also for the later revisions of this booking. The response is that of
     * {@code resolveChannelMessage}.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public ChannelMessage setRate(String hotelId, String messageId, ChannelMessageRate body) {
        return setRate(hotelId, messageId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ChannelMessage setRate(String hotelId, String messageId, ChannelMessageRate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/channel-messages/{message_id}/set-rate", List.of(hotelId, messageId),
                                      null, body, true),
                options, ChannelMessage.class);
    }
}
