// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class PropertiesApi {
    private final Transport transport;

    PropertiesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Book for a guest.
     *
     * For staff, by phone or at the desk. The reservation belongs to the hotel. A guest who pays at the hotel is
     * booked at once; record the payment with {@code POST /v1/payments} and the payment method {@code cash} or {@code card_terminal}.
     * Refused like other reservations: 409 {@code sold-out}, {@code stop-sell}, {@code stay-restricted} or {@code inactive}, 410
     * {@code offer-expired}.
     *
     * Scope: {@code hotel:manage}.
     */
    public Reservation bookForGuest(String propertyId, DeskReservationCreate body) {
        return bookForGuest(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation bookForGuest(String propertyId, DeskReservationCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/{property_id}/reservations", List.of(propertyId), null, body, true), options,
                Reservation.class);
    }

    /**
     * List the properties that you manage.
     *
     * Sorted by id, including those that cannot be booked.
     *
     * Scope: {@code hotel:manage}.
     */
    public PropertyPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public PropertyPage list(ListPropertiesParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PropertyPage list(ListPropertiesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties", List.of(), params, null, false), options, PropertyPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Property> listAll(ListPropertiesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/properties", List.of(), params, null, false), Property.class);
    }

    /**
     * Create a property.
     *
     * With its room types and rate plans. The id follows from the {@code reference}, which must be new: 409
     * {@code reference-taken} otherwise.
     *
     * Scope: {@code hotel:manage}.
     */
    public Property create(PropertyCreate body) {
        return create(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Property create(PropertyCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties", List.of(), null, body, true), options, Property.class);
    }

    /**
     * Add a photo to a property.
     *
     * It is stored as JPEG, in up to three widths and without metadata such as the place where it was taken. A
     * property has at most 60 photos, with those of its room types. A file that the property has already is not
     * added again.
     *
     * Scope: {@code hotel:manage}.
     */
    public PropertyPhoto createPhoto(String propertyId, PropertyPhotoCreate body) {
        return createPhoto(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PropertyPhoto createPhoto(String propertyId, PropertyPhotoCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/{property_id}/photos", List.of(propertyId), null, body, true), options,
                PropertyPhoto.class);
    }

    /**
     * Add a room type.
     *
     * Returns the property. {@code Location} has the path of the room type.
     *
     * Scope: {@code hotel:manage}.
     */
    public Property createRoomType(String propertyId, PropertyRoomTypeCreate body) {
        return createRoomType(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Property createRoomType(String propertyId, PropertyRoomTypeCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/{property_id}/room-types", List.of(propertyId), null, body, true), options,
                Property.class);
    }

    /**
     * Remove a photo.
     *
     * Its files are deleted as well.
     *
     * Scope: {@code hotel:manage}.
     */
    public void deletePhoto(String propertyId, String photoId) {
        deletePhoto(propertyId, photoId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void deletePhoto(String propertyId, String photoId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/properties/{property_id}/photos/{photo_id}", List.of(propertyId, photoId), null, null, false),
                options);
    }

    /**
     * Get a property.
     *
     * With all of its room types and rate plans, including those that are off sale.
     *
     * Scope: {@code hotel:manage}.
     */
    public Property get(String propertyId) {
        return get(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Property get(String propertyId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/properties/{property_id}", List.of(propertyId), null, null, false), options, Property.class);
    }

    /**
     * Get the calendar of a room type.
     *
     * One item for each night: rates, inventory, restrictions, and the rooms that are held or sold. At most 732
     * nights.
     *
     * Scope: {@code hotel:manage}.
     */
    public CalendarNightPage getCalendar(String propertyId, String roomTypeId, GetCalendarParams params) {
        return getCalendar(propertyId, roomTypeId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CalendarNightPage getCalendar(String propertyId, String roomTypeId, GetCalendarParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/room-types/{room_type_id}/calendar",
                                      List.of(propertyId, roomTypeId), params, null, false),
                options, CalendarNightPage.class);
    }

    /**
     * Get the staff of a property.
     *
     * For managers of the property and administrators.
     *
     * Scope: {@code hotel:manage}.
     */
    public Staff getStaff(String propertyId) {
        return getStaff(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Staff getStaff(String propertyId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/properties/{property_id}/staff", List.of(propertyId), null, null, false), options, Staff.class);
    }

    /**
     * Import properties.
     *
     * Creates or updates the property with the {@code reference} of each item, at most 200 or 1 MiB. The response has one
     * result for each; an item that fails does not affect the others and can be retried. Instead of an array, the
     * body may have one JSON object on each line (NDJSON, {@code application/x-ndjson}).
     *
     * Scope: {@code hotel:manage}.
     */
    public ImportResults importAll(List<PropertyCreate> body) {
        return importAll(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ImportResults importAll(List<PropertyCreate> body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/properties/import", List.of(), null, body, false), options, ImportResults.class);
    }

    /**
     * Invite somebody to the staff of a property.
     *
     * By mail. The invitation is valid for 14 days; whoever accepts it gets the role.
     *
     * Scope: {@code hotel:manage}.
     */
    public void inviteStaff(String propertyId, InvitationCreate body) {
        inviteStaff(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void inviteStaff(String propertyId, InvitationCreate body, RequestOptions options) {
        transport.sendForBytes(
                new Call("POST", "/v1/properties/{property_id}/invitations", List.of(propertyId), null, body, false), options);
    }

    /**
     * List the arrivals of a date.
     *
     * Reservations with this check-in date that are held, confirmed, or checked in already. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationPage listArrivals(String propertyId, ListArrivalsParams params) {
        return listArrivals(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listArrivals(String propertyId, ListArrivalsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/arrivals", List.of(propertyId), params, null, false), options,
                ReservationPage.class);
    }

    /**
     * List the latest changes of the calendars.
     *
     * The latest 200 changes of rates, inventory and restrictions of all room types, the newest first. There is one
     * page.
     *
     * Scope: {@code hotel:manage}.
     */
    public CalendarChangePage listCalendarChanges(String propertyId) {
        return listCalendarChanges(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CalendarChangePage listCalendarChanges(String propertyId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/calendar-changes", List.of(propertyId), null, null, false),
                options, CalendarChangePage.class);
    }

    /**
     * List the departures of a date.
     *
     * Reservations with this date of departure, early departures included. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationPage listDepartures(String propertyId, ListDeparturesParams params) {
        return listDepartures(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listDepartures(String propertyId, ListDeparturesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/departures", List.of(propertyId), params, null, false), options,
                ReservationPage.class);
    }

    /**
     * List the in-house guests of a date.
     *
     * Reservations whose stay includes the night of this date. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationPage listInHouse(String propertyId, ListInHouseParams params) {
        return listInHouse(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listInHouse(String propertyId, ListInHouseParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/in-house", List.of(propertyId), params, null, false), options,
                ReservationPage.class);
    }

    /**
     * List overdue arrivals.
     *
     * For the night audit: confirmed reservations with a check-in in the 60 days before the date whose guests are
     * neither checked in nor marked as no-shows. They stay confirmed until staff checks them in or, after the stay,
     * out, marks them as no-shows, or cancels them.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationPage listOverdueArrivals(String propertyId, ListOverdueArrivalsParams params) {
        return listOverdueArrivals(propertyId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listOverdueArrivals(String propertyId, ListOverdueArrivalsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/overdue-arrivals", List.of(propertyId), params, null, false),
                options, ReservationPage.class);
    }

    /**
     * List unpaid payment links.
     *
     * Reservations with a {@code payment.request}, by check-in date: a charge has failed or needs the guest, or staff has
     * sent a link. There is one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public ReservationPage listPaymentRequests(String propertyId) {
        return listPaymentRequests(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listPaymentRequests(String propertyId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/payment-requests", List.of(propertyId), null, null, false),
                options, ReservationPage.class);
    }

    /**
     * List the photos of a property.
     *
     * In their order, without those of other servers, which the property names itself. There is only one page.
     *
     * Scope: {@code hotel:manage}.
     */
    public PropertyPhotoPage listPhotos(String propertyId) {
        return listPhotos(propertyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PropertyPhotoPage listPhotos(String propertyId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/properties/{property_id}/photos", List.of(propertyId), null, null, false), options,
                PropertyPhotoPage.class);
    }

    /**
     * Remove a member of staff.
     *
     * The user is signed out. Nobody can remove themselves: 409 {@code own-role}.
     *
     * Scope: {@code hotel:manage}.
     */
    public void removeStaffMember(String propertyId, String userId) {
        removeStaffMember(propertyId, userId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void removeStaffMember(String propertyId, String userId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/properties/{property_id}/staff/{user_id}", List.of(propertyId, userId), null, null, false),
                options);
    }

    /**
     * Take back an invitation.
     *
     * Without effect if there is none.
     *
     * Scope: {@code hotel:manage}.
     */
    public void revokeInvitation(String propertyId, String email) {
        revokeInvitation(propertyId, email, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void revokeInvitation(String propertyId, String email, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/properties/{property_id}/invitations/{email}", List.of(propertyId, email), null, null, false),
                options);
    }

    /**
     * Set rates, inventory or restrictions for a range of nights.
     *
     * Applies to all nights or to none. An inventory below the rooms held and sold is refused; the problem names the
     * night.
     *
     * Scope: {@code hotel:manage}.
     */
    public void setCalendar(String propertyId, String roomTypeId, CalendarUpdate body) {
        setCalendar(propertyId, roomTypeId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void setCalendar(String propertyId, String roomTypeId, CalendarUpdate body, RequestOptions options) {
        transport.sendForBytes(new Call("PUT", "/v1/properties/{property_id}/room-types/{room_type_id}/calendar",
                                       List.of(propertyId, roomTypeId), null, body, false),
                options);
    }

    /**
     * Undo a change of a calendar.
     *
     * Its nights get the values that they had before. 409 {@code changed-later} if a later change concerns the same
     * nights: undo that one first. Repeating it changes nothing.
     *
     * Scope: {@code hotel:manage}.
     */
    public void undoCalendarChange(String propertyId, Long changeNumber) {
        undoCalendarChange(propertyId, changeNumber, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void undoCalendarChange(String propertyId, Long changeNumber, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/properties/{property_id}/calendar-changes/{change_number}",
                                       List.of(propertyId, changeNumber), null, null, false),
                options);
    }

    /**
     * Change a property.
     *
     * Its location and its reference cannot be changed.
     *
     * Scope: {@code hotel:manage}.
     */
    public Property update(String propertyId, PropertyUpdate body) {
        return update(propertyId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Property update(String propertyId, PropertyUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PATCH", "/v1/properties/{property_id}", List.of(propertyId), null, body, false), options, Property.class);
    }

    /**
     * Change a photo.
     *
     * Its description, its room type, or its place among the photos of the property.
     *
     * Scope: {@code hotel:manage}.
     */
    public PropertyPhoto updatePhoto(String propertyId, String photoId, PropertyPhotoUpdate body) {
        return updatePhoto(propertyId, photoId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PropertyPhoto updatePhoto(String propertyId, String photoId, PropertyPhotoUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PATCH", "/v1/properties/{property_id}/photos/{photo_id}", List.of(propertyId, photoId), null, body, false),
                options, PropertyPhoto.class);
    }

    /**
     * Change a room type.
     *
     * A number of rooms below the rooms held or sold on a night is refused; the problem names the night.
     *
     * Scope: {@code hotel:manage}.
     */
    public Property updateRoomType(String propertyId, String roomTypeId, PropertyRoomTypeUpdate body) {
        return updateRoomType(propertyId, roomTypeId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Property updateRoomType(String propertyId, String roomTypeId, PropertyRoomTypeUpdate body, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/properties/{property_id}/room-types/{room_type_id}", List.of(propertyId, roomTypeId),
                                      null, body, false),
                options, Property.class);
    }

    /**
     * Change the role of a member of staff.
     *
     * The user is signed out, so that new access tokens have the new role. Nobody can change their own: 409
     * {@code own-role}.
     *
     * Scope: {@code hotel:manage}.
     */
    public void updateStaffMember(String propertyId, String userId, StaffMemberUpdate body) {
        updateStaffMember(propertyId, userId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void updateStaffMember(String propertyId, String userId, StaffMemberUpdate body, RequestOptions options) {
        transport.sendForBytes(
                new Call("PATCH", "/v1/properties/{property_id}/staff/{user_id}", List.of(propertyId, userId), null, body, false), options);
    }
}
