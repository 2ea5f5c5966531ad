// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class BlocksApi {
    private final Transport transport;

    BlocksApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the blocks of a hotel.
     *
     * By their last check-out, also those that are released or cancelled.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public BlockPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public BlockPage list(String hotelId, ListBlocksParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public BlockPage list(String hotelId, ListBlocksParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/blocks", List.of(hotelId), params, null, false), options, BlockPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Block> listAll(String hotelId, ListBlocksParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/blocks", List.of(hotelId), params, null, false), Block.class, false);
    }

    /**
     * Create a block.
     *
     * A {@code definite} block takes its rooms off sale until its cut-off: 409 {@code sold-out} names the {@code room_type_id} and the
     * {@code night} with too few. To book one of them, list the hotel's offers with {@code block_id}, or with the block's
     * {@code promo_code}.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Block create(String hotelId, BlockCreate body) {
        return create(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Block create(String hotelId, BlockCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/blocks", List.of(hotelId), null, body, true), options, Block.class);
    }

    /**
     * Get a block.
     *
     * With its pick-up and its booking link. The {@code ETag} is the version of its terms, which a pick-up does not
     * change.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public Block get(String hotelId, String blockId) {
        return get(hotelId, blockId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Block get(String hotelId, String blockId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/blocks/{block_id}", List.of(hotelId, blockId), null, null, false),
                options, Block.class);
    }

    /**
     * Get the exposure of a block's organiser.
     *
     * The amount that is billed to the organiser so far, and the amount if every room is picked up. Both are 0
     * without an organiser.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public BlockExposure getExposure(String hotelId, String blockId) {
        return getExposure(hotelId, blockId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public BlockExposure getExposure(String hotelId, String blockId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/blocks/{block_id}/exposure", List.of(hotelId, blockId), null, null, false), options,
                BlockExposure.class);
    }

    /**
     * Book a rooming list.
     *
     * Each row becomes a confirmed reservation of one room, with the columns {@code name}, or {@code first_name} and
     * {@code last_name}, and optionally {@code email}, {@code phone}, {@code check_in}, {@code check_out} or {@code nights}, {@code
     * room_type}, {@code adults} or
     * {@code guests}, {@code children} and {@code requests}. Headings are recognised as in an import of reservations. The block
     * provides the dates and the room type that a row lacks. Guests with an address are mailed their confirmation. A
     * list with an error changes nothing.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public RoomingListResult importRoomingList(String hotelId, String blockId, RoomingList body) {
        return importRoomingList(hotelId, blockId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public RoomingListResult importRoomingList(String hotelId, String blockId, RoomingList body, ImportRoomingListParams params) {
        return importRoomingList(hotelId, blockId, body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RoomingListResult importRoomingList(
            String hotelId, String blockId, RoomingList body, ImportRoomingListParams params, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/blocks/{block_id}/rooming-list", List.of(hotelId, blockId), params, body, true),
                options, RoomingListResult.class);
    }

    /**
     * List the reservations of a block.
     *
     * The oldest first, also cancelled ones, but without holds that have ended.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationPage listReservations(String hotelId, String blockId) {
        return listReservations(hotelId, blockId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationPage listReservations(String hotelId, String blockId, ListBlockReservationsParams params) {
        return listReservations(hotelId, blockId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listReservations(String hotelId, String blockId, ListBlockReservationsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/blocks/{block_id}/reservations", List.of(hotelId, blockId), params, null, false),
                options, ReservationPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Reservation> listReservationsAll(String hotelId, String blockId, ListBlockReservationsParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/hotels/{hotel_id}/blocks/{block_id}/reservations", List.of(hotelId, blockId), params, null, false),
                Reservation.class, false);
    }

    /**
     * Release a block.
     *
     * Puts its remaining rooms back on sale before its cut-off, and ends its {@code promo_code}. Its reservations stay.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Block release(String hotelId, String blockId) {
        return release(hotelId, blockId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Block release(String hotelId, String blockId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/blocks/{block_id}/release", List.of(hotelId, blockId), null, null, true), options,
                Block.class);
    }

    /**
     * Replace the link of a block.
     *
     * Gives it a new {@code promo_code} and {@code booking_url}. The old ones stop working, and so do their offers. Its
     * reservations stay.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Block replaceLink(String hotelId, String blockId) {
        return replaceLink(hotelId, blockId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Block replaceLink(String hotelId, String blockId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/blocks/{block_id}/replace-link", List.of(hotelId, blockId), null, null, true),
                options, Block.class);
    }

    /**
     * Change a block.
     *
     * Makes it definite, cancels it, moves its cut-off, closes or opens its link, or replaces its {@code allotments}. It
     * cannot have fewer rooms than are picked up: 409 {@code inventory-below-taken} names the {@code night}. Its reservations
     * keep their prices and payers.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Block update(String hotelId, String blockId, BlockUpdate body) {
        return update(hotelId, blockId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Block update(String hotelId, String blockId, BlockUpdate body, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/hotels/{hotel_id}/blocks/{block_id}", List.of(hotelId, blockId), null, body, false),
                options, Block.class);
    }
}
