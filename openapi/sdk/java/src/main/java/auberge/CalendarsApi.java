// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class CalendarsApi {
    private final Transport transport;

    CalendarsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Get availability, rates and restrictions for a channel.
     *
     * One item for each night of each public rate plan that is on sale, with all restrictions of the calendar and of
     * the rate plan. A stay is offered to guests exactly if these allow it. At most 732 nights and 2,000,000
     * amounts; there is one page. Read it again after midnight at the hotel, when advance-purchase windows move.
     *
     * Scope: {@code rates:read} or {@code rates:write} or {@code channel:write} or {@code connections:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public Ari getAri(String hotelId, GetAriParams params) {
        return getAri(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Ari getAri(String hotelId, GetAriParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/ari", List.of(hotelId), params, null, false), options, Ari.class);
    }

    /**
     * Get the calendar of all room types.
     *
     * Rates, availability and restrictions for at most 732 nights. There is one page. The {@code ETag} works like that of
     * {@code getCalendar}.
     *
     * Scope: {@code rates:read} or {@code rates:write} or {@code channel:write} or {@code connections:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public RoomTypeCalendarPage getForHotel(String hotelId, GetHotelCalendarParams params) {
        return getForHotel(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RoomTypeCalendarPage getForHotel(String hotelId, GetHotelCalendarParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/calendar", List.of(hotelId), params, null, false), options,
                RoomTypeCalendarPage.class);
    }

    /**
     * Get the calendar of a room type.
     *
     * One item for each night: rates, inventory, restrictions, and the rooms that are held or sold. At most 732
     * nights. For {@code If-Match}, the {@code ETag} holds until any of the hotel's prices, inventory or restrictions are set: a
     * booking does not end it.
     *
     * Scope: {@code rates:read} or {@code rates:write} or {@code channel:write} or {@code connections:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public CalendarNightPage getForRoomType(String hotelId, String roomTypeId, GetCalendarParams params) {
        return getForRoomType(hotelId, roomTypeId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CalendarNightPage getForRoomType(String hotelId, String roomTypeId, GetCalendarParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/room-types/{room_type_id}/calendar", List.of(hotelId, roomTypeId),
                                      params, null, false),
                options, CalendarNightPage.class);
    }

    /**
     * List the latest changes of the calendars.
     *
     * The latest 200 changes of rates, inventory and restrictions of all room types, the newest first. Older ones
     * are not kept.
     *
     * Scope: {@code rates:read} or {@code rates:write} or {@code channel:write} or {@code connections:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public CalendarChangePage listChanges(String hotelId) {
        return listChanges(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public CalendarChangePage listChanges(String hotelId, ListCalendarChangesParams params) {
        return listChanges(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CalendarChangePage listChanges(String hotelId, ListCalendarChangesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/calendar-changes", List.of(hotelId), params, null, false), options,
                CalendarChangePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<CalendarChange> listChangesAll(String hotelId, ListCalendarChangesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/calendar-changes", List.of(hotelId), params, null, false),
                CalendarChange.class, false);
    }

    /**
     * Set rates, inventory or restrictions of many nights and room types.
     *
     * All updates apply, or none. They are one change, which can be undone. Each room type gets one {@code rates.updated}
     * event if its prices or restrictions are set, and one {@code availability.updated} event if its inventory or its
     * closed nights are.
     *
     * Scope: {@code rates:write} or {@code hotel:manage}.
     */
    public CalendarUpdateResult setForHotel(String hotelId, HotelCalendarUpdate body) {
        return setForHotel(hotelId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public CalendarUpdateResult setForHotel(String hotelId, HotelCalendarUpdate body, SetHotelCalendarParams params) {
        return setForHotel(hotelId, body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CalendarUpdateResult setForHotel(
            String hotelId, HotelCalendarUpdate body, SetHotelCalendarParams params, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/hotels/{hotel_id}/calendar", List.of(hotelId), params, body, false), options,
                CalendarUpdateResult.class);
    }

    /**
     * Set rates, inventory or restrictions for a range of nights.
     *
     * Applies to all nights or to none. An inventory below the rooms held and sold is refused; the problem names the
     * night. {@code If-Match} takes the {@code ETag} of {@code getCalendar}.
     *
     * Scope: {@code rates:write} or {@code hotel:manage}.
     */
    public CalendarUpdateResult setForRoomType(String hotelId, String roomTypeId, CalendarUpdate body) {
        return setForRoomType(hotelId, roomTypeId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public CalendarUpdateResult setForRoomType(String hotelId, String roomTypeId, CalendarUpdate body, SetCalendarParams params) {
        return setForRoomType(hotelId, roomTypeId, body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CalendarUpdateResult setForRoomType(
            String hotelId, String roomTypeId, CalendarUpdate body, SetCalendarParams params, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/hotels/{hotel_id}/room-types/{room_type_id}/calendar", List.of(hotelId, roomTypeId),
                                      params, body, false),
                options, CalendarUpdateResult.class);
    }

    /**
     * Undo a change of a calendar.
     *
     * Its nights get the values that they had before. 409 {@code changed-later} if a later change concerns the same
     * nights: undo that one first. Repeating it changes nothing.
     *
     * Scope: {@code rates:write} or {@code hotel:manage}.
     */
    public void undoChange(String hotelId, Long changeNumber) {
        undoChange(hotelId, changeNumber, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void undoChange(String hotelId, Long changeNumber, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/hotels/{hotel_id}/calendar-changes/{change_number}", List.of(hotelId, changeNumber),
                                       null, null, false),
                options);
    }
}
