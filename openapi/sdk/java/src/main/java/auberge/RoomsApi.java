// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.time.LocalDate;
import java.util.List;

/** The operations of this group. */
public final class RoomsApi {
    private final Transport transport;

    RoomsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the rooms.
     *
     * By number, with their condition and today's arrivals and departures: the cleaning list. It has no data about
     * guests, and all staff can read it.
     *
     * Scope: {@code rooms:read} or {@code hotel:write} or {@code rooms:write} or {@code desk:write} or {@code exports:read} or {@code
     * hotel:manage}.
     */
    public RoomPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public RoomPage list(String hotelId, ListRoomsParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RoomPage list(String hotelId, ListRoomsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/rooms", List.of(hotelId), params, null, false), options, RoomPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Room> listAll(String hotelId, ListRoomsParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/rooms", List.of(hotelId), params, null, false), Room.class, false);
    }

    /**
     * Add a room.
     *
     * Confirmed stays get rooms automatically. The inventory stays that of the room type, however many rooms have a
     * number.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public Room create(String hotelId, RoomCreate body) {
        return create(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room create(String hotelId, RoomCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/rooms", List.of(hotelId), null, body, true), options, Room.class);
    }

    /**
     * Take a room out of order.
     *
     * Each night takes one room of the inventory, and the room's stays get other rooms. A sold-out night becomes
     * overbooked, and its stay waits for a room. 409 {@code room-taken} if guests are in it or staff has chosen it for a
     * stay, while its type has a free room: move them first. The response is the room, whose {@code outages} have the
     * period; its first night identifies it.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Room createOutage(String hotelId, String roomId, RoomOutageCreate body) {
        return createOutage(hotelId, roomId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room createOutage(String hotelId, String roomId, RoomOutageCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/rooms/{room_id}/outages", List.of(hotelId, roomId), null, body, true),
                options, Room.class);
    }

    /**
     * Remove a room.
     *
     * Its stays get other rooms. 409 {@code room-taken} while guests are in it, or staff has chosen it for a stay.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public void delete(String hotelId, String roomId) {
        delete(hotelId, roomId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void delete(String hotelId, String roomId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/hotels/{hotel_id}/rooms/{room_id}", List.of(hotelId, roomId), null, null, false), options);
    }

    /**
     * Return a room to service.
     *
     * Nights that are over stay out of order. Repeating it changes nothing.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Room endOutage(String hotelId, String roomId, LocalDate firstNight) {
        return endOutage(hotelId, roomId, firstNight, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room endOutage(String hotelId, String roomId, LocalDate firstNight, RequestOptions options) {
        return transport.send(new Call("DELETE", "/v1/hotels/{hotel_id}/rooms/{room_id}/outages/{first_night}",
                                      List.of(hotelId, roomId, firstNight), null, null, false),
                options, Room.class);
    }

    /**
     * Get a room.
     *
     * Returns a numbered room with its condition and its periods out of order.
     *
     * Scope: {@code rooms:read} or {@code hotel:write} or {@code rooms:write} or {@code desk:write} or {@code exports:read} or {@code
     * hotel:manage}.
     */
    public Room get(String hotelId, String roomId) {
        return get(hotelId, roomId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room get(String hotelId, String roomId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/rooms/{room_id}", List.of(hotelId, roomId), null, null, false), options, Room.class);
    }

    /**
     * Get a room's calendar feed.
     *
     * iCalendar (RFC 5545), for portals: the room's stays, and the nights on which it is out of order or closed by
     * another portal, or its type is closed or sold out. It has no data about guests.
     */
    public byte[] getCalendar(String hotelId, String roomId) {
        return getCalendar(hotelId, roomId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public byte[] getCalendar(String hotelId, String roomId, GetRoomCalendarParams params) {
        return getCalendar(hotelId, roomId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getCalendar(String hotelId, String roomId, GetRoomCalendarParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/rooms/{room_id}/calendar.ics", List.of(hotelId, roomId), params, null, false),
                options);
    }

    /**
     * Get the address of a room's calendar feed.
     *
     * It has the nights on which the room is taken. Keep it secret: it needs no access token.
     *
     * Scope: {@code feeds:read} or {@code feeds:write} or {@code hotel:manage}.
     */
    public RoomCalendarLink getCalendarLink(String hotelId, String roomId) {
        return getCalendarLink(hotelId, roomId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RoomCalendarLink getCalendarLink(String hotelId, String roomId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/rooms/{room_id}/calendar-link", List.of(hotelId, roomId), null, null, false),
                options, RoomCalendarLink.class);
    }

    /**
     * Replace the address of a room's calendar feed.
     *
     * The earlier address stops working, and so does the earlier {@code calendar_url} of each of its feeds.
     *
     * Scope: {@code feeds:write} or {@code hotel:manage}.
     */
    public RoomCalendarLink replaceCalendarLink(String hotelId, String roomId) {
        return replaceCalendarLink(hotelId, roomId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RoomCalendarLink replaceCalendarLink(String hotelId, String roomId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/rooms/{room_id}/calendar-link", List.of(hotelId, roomId), null, null, true),
                options, RoomCalendarLink.class);
    }

    /**
     * Set the condition of a room.
     *
     * For housekeepers, receptionists and managers.
     *
     * Scope: {@code rooms:write} or {@code hotel:manage}.
     */
    public Room setCondition(String hotelId, String roomId, RoomConditionUpdate body) {
        return setCondition(hotelId, roomId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room setCondition(String hotelId, String roomId, RoomConditionUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PUT", "/v1/hotels/{hotel_id}/rooms/{room_id}/condition", List.of(hotelId, roomId), null, body, false), options,
                Room.class);
    }

    /**
     * Change a room.
     *
     * Its type can change under the same conditions under which it can be removed.
     *
     * Scope: {@code hotel:write} or {@code hotel:manage}.
     */
    public Room update(String hotelId, String roomId, RoomUpdate body) {
        return update(hotelId, roomId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Room update(String hotelId, String roomId, RoomUpdate body, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/hotels/{hotel_id}/rooms/{room_id}", List.of(hotelId, roomId), null, body, false),
                options, Room.class);
    }
}
