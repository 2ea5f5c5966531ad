// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class RoomTypesApi {
    private final Transport transport;

    RoomTypesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the room types.
     *
     * Including those that are off sale.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public HotelRoomTypePage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public HotelRoomTypePage list(String hotelId, ListRoomTypesParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelRoomTypePage list(String hotelId, ListRoomTypesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/room-types", List.of(hotelId), params, null, false), options,
                HotelRoomTypePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelRoomType> listAll(String hotelId, ListRoomTypesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/room-types", List.of(hotelId), params, null, false),
                HotelRoomType.class, false);
    }

    /**
     * Add a room type.
     *
     * With its rate plans. The {@code ETag} is the version of the hotel.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public HotelRoomType create(String hotelId, HotelRoomTypeCreate body) {
        return create(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelRoomType create(String hotelId, HotelRoomTypeCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/room-types", List.of(hotelId), null, body, true), options, HotelRoomType.class);
    }

    /**
     * Get a room type.
     *
     * With its rate plans. The {@code ETag} is the version of the hotel.
     *
     * Scope: {@code hotel:read} or {@code hotel:write} or {@code connections:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public HotelRoomType get(String hotelId, String roomTypeId) {
        return get(hotelId, roomTypeId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelRoomType get(String hotelId, String roomTypeId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/room-types/{room_type_id}", List.of(hotelId, roomTypeId), null, null, false),
                options, HotelRoomType.class);
    }

    /**
     * Change a room type.
     *
     * A number of rooms below the rooms held or sold on a night is refused; the problem names the night.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public HotelRoomType update(String hotelId, String roomTypeId, HotelRoomTypeUpdate body) {
        return update(hotelId, roomTypeId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelRoomType update(String hotelId, String roomTypeId, HotelRoomTypeUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PATCH", "/v1/hotels/{hotel_id}/room-types/{room_type_id}", List.of(hotelId, roomTypeId), null, body, false),
                options, HotelRoomType.class);
    }
}
