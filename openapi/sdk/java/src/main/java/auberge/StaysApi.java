// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class StaysApi {
    private final Transport transport;

    StaysApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Add rooms.
     *
     * For staff: adds rooms of any type and dates to a reservation that is confirmed or checked in. They have the
     * price and the terms of their offer, and are the last of {@code stays}; the other rooms stay as they are. No payment
     * is awaited. A reservation has up to 50 rooms within 60 nights (422). 409 {@code sold-out}, {@code stop-sell} or
     * {@code stay-restricted}, 410 {@code offer-expired}. Repeating it adds nothing, unless {@code If-Match} has the present version.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation add(String reservationId, ReservationStaysCreate body) {
        return add(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation add(String reservationId, ReservationStaysCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/stays", List.of(reservationId), null, body, true),
                options, Reservation.class);
    }

    /**
     * Put a stay into a room.
     *
     * The stay is then locked there. 409 {@code room-taken} with the {@code night} if another stay has the room or it is out of
     * order; 409 {@code sold-out} if the room type of an upgrade has no room left.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation assignRoom(String reservationId, String stayId, RoomAssignment body) {
        return assignRoom(reservationId, stayId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation assignRoom(String reservationId, String stayId, RoomAssignment body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/reservations/{reservation_id}/stays/{stay_id}/room", List.of(reservationId, stayId),
                                      null, body, false),
                options, Reservation.class);
    }

    /**
     * List stays by status and room.
     *
     * One item for each room. A [till](/docs/guides/tills) finds the guest of a room with it, and charges the stay
     * by its {@code id} and {@code reservation_id}. With {@code folio:write} alone, only stays that are in house can be listed,
     * without their dates and amounts.
     *
     * Scope: {@code folio:write} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code exports:read} or {@code hotel:manage}.
     */
    public HotelStayPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public HotelStayPage list(String hotelId, ListStaysParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelStayPage list(String hotelId, ListStaysParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/stays", List.of(hotelId), params, null, false), options, HotelStayPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelStay> listAll(String hotelId, ListStaysParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/stays", List.of(hotelId), params, null, false), HotelStay.class, false);
    }

    /**
     * Cancel one room.
     *
     * The other rooms stay as they are, and extras for each person follow the guests who are left. {@code change} in the
     * response shows the fee and the refund; with {@code dry_run} nothing else happens. The last room cannot be cancelled
     * alone (422): cancel the reservation. Repeating it changes nothing.
     *
     * Scope: {@code reservations:write} or {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation cancel(String reservationId, String stayId) {
        return cancel(reservationId, stayId, null, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public Reservation cancel(String reservationId, String stayId, StayCancel body) {
        return cancel(reservationId, stayId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public Reservation cancel(String reservationId, String stayId, CancelStayParams params) {
        return cancel(reservationId, stayId, null, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation cancel(String reservationId, String stayId, StayCancel body, CancelStayParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/stays/{stay_id}/cancel", List.of(reservationId, stayId),
                                      params, body, true),
                options, Reservation.class);
    }

    /**
     * Check one room in.
     *
     * Like {@code checkIn}, and the other rooms stay as they are. 409 {@code wrong-status} with the {@code stay_status} if the room is
     * not expected.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation checkIn(String reservationId, String stayId) {
        return checkIn(reservationId, stayId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation checkIn(String reservationId, String stayId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/stays/{stay_id}/check-in", List.of(reservationId, stayId),
                                      null, null, true),
                options, Reservation.class);
    }

    /**
     * Check one room out.
     *
     * Like {@code checkOut}, and the other rooms stay as they are. An early departure releases the nights of this room,
     * and has the fee of its own cancellation policy.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation checkOut(String reservationId, String stayId) {
        return checkOut(reservationId, stayId, null, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public Reservation checkOut(String reservationId, String stayId, ReservationCheckOut body) {
        return checkOut(reservationId, stayId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public Reservation checkOut(String reservationId, String stayId, CheckOutStayParams params) {
        return checkOut(reservationId, stayId, null, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation checkOut(
            String reservationId, String stayId, ReservationCheckOut body, CheckOutStayParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/stays/{stay_id}/check-out",
                                      List.of(reservationId, stayId), params, body, true),
                options, Reservation.class);
    }

    /**
     * Get the registration form of a stay.
     *
     * 404 until the guest has checked in online or staff has entered it, and after its retention. The {@code ETag} is the
     * version of the reservation. Without a recent sign-in, a person gets masked numbers of documents.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public RegistrationForm getRegistration(String reservationId, String stayId) {
        return getRegistration(reservationId, stayId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RegistrationForm getRegistration(String reservationId, String stayId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reservations/{reservation_id}/stays/{stay_id}/registration",
                                      List.of(reservationId, stayId), null, null, false),
                options, RegistrationForm.class);
    }

    /**
     * Mark one room as a no-show.
     *
     * Like {@code noShow}, and the other rooms stay as they are. It has the fee of its own cancellation policy.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation noShow(String reservationId, String stayId) {
        return noShow(reservationId, stayId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation noShow(String reservationId, String stayId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/stays/{stay_id}/no-show", List.of(reservationId, stayId),
                                      null, null, true),
                options, Reservation.class);
    }

    /**
     * Reinstate one cancelled room.
     *
     * Like {@code reinstateReservation}, for a room that {@code cancelStay} has cancelled. Repeating it changes nothing.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation reinstate(String reservationId, String stayId) {
        return reinstate(reservationId, stayId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation reinstate(String reservationId, String stayId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/stays/{stay_id}/reinstate",
                                      List.of(reservationId, stayId), null, null, true),
                options, Reservation.class);
    }

    /**
     * Release the room of a stay.
     *
     * Before check-in. The stay gets its room automatically again, and an upgrade ends.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation releaseRoom(String reservationId, String stayId) {
        return releaseRoom(reservationId, stayId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation releaseRoom(String reservationId, String stayId, RequestOptions options) {
        return transport.send(new Call("DELETE", "/v1/reservations/{reservation_id}/stays/{stay_id}/room", List.of(reservationId, stayId),
                                      null, null, false),
                options, Reservation.class);
    }

    /**
     * Fill in the registration form of a stay.
     *
     * Enters the people of one room into the guest register, in place of earlier ones. The guest can from the
     * confirmation until the room is checked in, and staff also later.
     *
     * Scope: {@code reservations:write} or {@code desk:write} or {@code hotel:manage}.
     */
    public RegistrationForm setRegistration(String reservationId, String stayId, RegistrationForm body) {
        return setRegistration(reservationId, stayId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RegistrationForm setRegistration(String reservationId, String stayId, RegistrationForm body, RequestOptions options) {
        return transport.send(new Call("PUT", "/v1/reservations/{reservation_id}/stays/{stay_id}/registration",
                                      List.of(reservationId, stayId), null, body, false),
                options, RegistrationForm.class);
    }

    /**
     * Swap the rooms of two stays.
     *
     * Both move or neither, each as with {@code assignRoom}, so no spare room is needed. The response, {@code If-Match} and
     * {@code ETag} are those of the reservation in the path.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation swapRooms(String reservationId, String stayId, RoomSwap body) {
        return swapRooms(reservationId, stayId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation swapRooms(String reservationId, String stayId, RoomSwap body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/stays/{stay_id}/swap-rooms",
                                      List.of(reservationId, stayId), null, body, true),
                options, Reservation.class);
    }

    /**
     * Undo the check-in of one room.
     *
     * Like {@code undoCheckIn}: the room is expected again.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation undoCheckIn(String reservationId, String stayId) {
        return undoCheckIn(reservationId, stayId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation undoCheckIn(String reservationId, String stayId, RequestOptions options) {
        return transport.send(new Call("DELETE", "/v1/reservations/{reservation_id}/stays/{stay_id}/check-in",
                                      List.of(reservationId, stayId), null, null, false),
                options, Reservation.class);
    }

    /**
     * Undo the check-out of one room.
     *
     * Like {@code undoCheckOut}. Rooms that were checked out together return together if that has changed a charge of the
     * whole booking, such as a discount.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation undoCheckOut(String reservationId, String stayId) {
        return undoCheckOut(reservationId, stayId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation undoCheckOut(String reservationId, String stayId, RequestOptions options) {
        return transport.send(new Call("DELETE", "/v1/reservations/{reservation_id}/stays/{stay_id}/check-out",
                                      List.of(reservationId, stayId), null, null, false),
                options, Reservation.class);
    }

    /**
     * Undo the no-show of one room.
     *
     * Like {@code undoNoShow}. Rooms that were marked together return together if that has changed a charge of the whole
     * booking, such as a discount.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation undoNoShow(String reservationId, String stayId) {
        return undoNoShow(reservationId, stayId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation undoNoShow(String reservationId, String stayId, RequestOptions options) {
        return transport.send(new Call("DELETE", "/v1/reservations/{reservation_id}/stays/{stay_id}/no-show",
                                      List.of(reservationId, stayId), null, null, false),
                options, Reservation.class);
    }
}
