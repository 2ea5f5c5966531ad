// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class EventsApi {
    private final Transport transport;

    EventsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List events.
     *
     * Events about the objects that you may see, oldest first and without gaps, for 30 days: your reservations with
     * their folios, invoices and payments, your account, and the objects of your hotels that your scopes read.
     * Events of one object are in the order in which they happened. {@code types} or a {@code hotel_id} that your token can
     * never see get 403 with the missing scope.
     *
     * To follow the feed, read pages until {@code next_cursor} is null, then ask again with {@code after} set to the
     * {@code last_event_id} that you got. Or send {@code Accept: text/event-stream}: new events are then sent as they happen
     * (server-sent events), beginning after {@code Last-Event-ID} or {@code after}, or now. The stream ends when the access
     * token expires: connect again with a new token and {@code Last-Event-ID}, and you miss nothing.
     *
     * Scope: {@code reservations:read} or {@code payments:read} or {@code invoices:read} or {@code hotel:read} or {@code rates:read} or
     * {@code rooms:read} or {@code stays:read} or {@code profile} or {@code cluster:manage} or {@code hotel:write} or {@code rates:write}
     * or
     * {@code rooms:write} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code books:read} or {@code
     * channel:write} or
     * {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public EventPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public EventPage list(ListEventsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public EventPage list(ListEventsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/events", List.of(), params, null, false), options, EventPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Event> listAll(ListEventsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/events", List.of(), params, null, false), Event.class, false);
    }
}
