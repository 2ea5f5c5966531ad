// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class HousekeepingApi {
    private final Transport transport;

    HousekeepingApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Close a fault of a room.
     *
     * Without {@code desk:write}, only your own can be closed. Repeating it changes nothing.
     *
     * Scope: {@code rooms:write} or {@code hotel:manage}.
     */
    public void closeRoomFault(String hotelId, String roomId, RoomFaultReport body) {
        closeRoomFault(hotelId, roomId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void closeRoomFault(String hotelId, String roomId, RoomFaultReport body, RequestOptions options) {
        transport.sendForBytes(
                new Call("POST", "/v1/hotels/{hotel_id}/rooms/{room_id}/close-fault", List.of(hotelId, roomId), null, body, true), options);
    }

    /**
     * Get the head counts of a night.
     *
     * The people in each room, with their cots, meals and extras. The breakfast list of a morning is that of the
     * night before.
     *
     * Scope: {@code rooms:read} or {@code hotel:write} or {@code rooms:write} or {@code desk:write} or {@code exports:read} or {@code
     * hotel:manage}.
     */
    public HeadCounts getHeadCounts(String hotelId, GetHeadCountsParams params) {
        return getHeadCounts(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HeadCounts getHeadCounts(String hotelId, GetHeadCountsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/head-counts", List.of(hotelId), params, null, false), options, HeadCounts.class);
    }

    /**
     * Get the minibar of a room.
     *
     * The articles, and the stays that can be charged for them. It names no guest and no reservation.
     *
     * Scope: {@code rooms:write} or {@code hotel:manage}.
     */
    public Minibar getMinibar(String hotelId, String roomId) {
        return getMinibar(hotelId, roomId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Minibar getMinibar(String hotelId, String roomId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/rooms/{room_id}/minibar", List.of(hotelId, roomId), null, null, false),
                options, Minibar.class);
    }

    /**
     * List the faults of rooms.
     *
     * Those that are open, by the number of their room.
     *
     * Scope: {@code rooms:read} or {@code hotel:write} or {@code rooms:write} or {@code desk:write} or {@code exports:read} or {@code
     * hotel:manage}.
     */
    public RoomFaultPage listRoomFaults(String hotelId) {
        return listRoomFaults(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public RoomFaultPage listRoomFaults(String hotelId, ListRoomFaultsParams params) {
        return listRoomFaults(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RoomFaultPage listRoomFaults(String hotelId, ListRoomFaultsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/room-faults", List.of(hotelId), params, null, false), options, RoomFaultPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<RoomFault> listRoomFaultsAll(String hotelId, ListRoomFaultsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/room-faults", List.of(hotelId), params, null, false),
                RoomFault.class, false);
    }

    /**
     * Post articles of a minibar.
     *
     * Charges them to a stay at their listed prices, all or none. Send an {@code Idempotency-Key}, so that a retry does
     * not charge twice.
     *
     * Scope: {@code rooms:write} or {@code hotel:manage}.
     */
    public Minibar postMinibar(String hotelId, String roomId, MinibarPosting body) {
        return postMinibar(hotelId, roomId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Minibar postMinibar(String hotelId, String roomId, MinibarPosting body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/rooms/{room_id}/minibar/post", List.of(hotelId, roomId), null, body, true), options,
                Minibar.class);
    }

    /**
     * Report a fault of a room.
     *
     * The front desk sees it among its tasks. The room stays on sale, and has at most 10 faults. Repeating it
     * changes nothing.
     *
     * Scope: {@code rooms:write} or {@code hotel:manage}.
     */
    public void reportRoomFault(String hotelId, String roomId, RoomFaultReport body) {
        reportRoomFault(hotelId, roomId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void reportRoomFault(String hotelId, String roomId, RoomFaultReport body, RequestOptions options) {
        transport.sendForBytes(
                new Call("POST", "/v1/hotels/{hotel_id}/rooms/{room_id}/report-fault", List.of(hotelId, roomId), null, body, true),
                options);
    }

    /**
     * Reverse an article of a minibar.
     *
     * 409 {@code not-reversible} unless its line is {@code reversible}. The front desk corrects others with {@code reverseFolioLine}.
     *
     * Scope: {@code rooms:write} or {@code hotel:manage}.
     */
    public Minibar reverseMinibarLine(String hotelId, String roomId, Integer lineNumber, MinibarReversal body) {
        return reverseMinibarLine(hotelId, roomId, lineNumber, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Minibar reverseMinibarLine(String hotelId, String roomId, Integer lineNumber, MinibarReversal body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/rooms/{room_id}/minibar/lines/{line_number}/reverse",
                                      List.of(hotelId, roomId, lineNumber), null, body, true),
                options, Minibar.class);
    }
}
