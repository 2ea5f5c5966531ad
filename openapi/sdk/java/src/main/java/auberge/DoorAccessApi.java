// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class DoorAccessApi {
    private final Transport transport;

    DoorAccessApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the stays that have doors.
     *
     * All stays that are in house, and the expected ones whose room staff has chosen, as their events have them:
     * with rooms and times, and without guests and amounts. A [door lock](/docs/guides/door-locks) reads it at its
     * start, and after {@code feed.gap}.
     *
     * Scope: {@code stays:read} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code exports:read} or {@code hotel:manage}.
     */
    public EventStayPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public EventStayPage list(String hotelId, ListDoorAccessParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public EventStayPage list(String hotelId, ListDoorAccessParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/door-access", List.of(hotelId), params, null, false), options, EventStayPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<EventStay> listAll(String hotelId, ListDoorAccessParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/door-access", List.of(hotelId), params, null, false),
                EventStay.class, false);
    }
}
