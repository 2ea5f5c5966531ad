// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class GuestsApi {
    private final Transport transport;

    GuestsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List or find guests.
     *
     * Without {@code q}, all guests by name. A page of a search can be short and still have a next page.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public GuestItemPage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public GuestItemPage list(String hotelId, ListGuestsParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public GuestItemPage list(String hotelId, ListGuestsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/guests", List.of(hotelId), params, null, false), options, GuestItemPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<GuestItem> listAll(String hotelId, ListGuestsParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/guests", List.of(hotelId), params, null, false), GuestItem.class, false);
    }

    /**
     * Add a guest.
     *
     * For a guest who has no reservation yet. A reservation gets its record by itself when it is confirmed.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public GuestRecord create(String hotelId, GuestRecordCreate body) {
        return create(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public GuestRecord create(String hotelId, GuestRecordCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/guests", List.of(hotelId), null, body, true), options, GuestRecord.class);
    }

    /**
     * Add a note about a guest.
     *
     * Staff sees it with each of the guest's reservations. A guest has at most 100 notes.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public GuestNote createNote(String hotelId, String guestId, NoteCreate body) {
        return createNote(hotelId, guestId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public GuestNote createNote(String hotelId, String guestId, NoteCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/guests/{guest_id}/notes", List.of(hotelId, guestId), null, body, true), options,
                GuestNote.class);
    }

    /**
     * Remove a note about a guest.
     *
     * Repeating it changes nothing.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public void deleteNote(String hotelId, String guestId, String noteId) {
        deleteNote(hotelId, guestId, noteId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void deleteNote(String hotelId, String guestId, String noteId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/hotels/{hotel_id}/guests/{guest_id}/notes/{note_id}",
                                       List.of(hotelId, guestId, noteId), null, null, false),
                options);
    }

    /**
     * Get a guest.
     *
     * The id of a record that was merged into another one returns that one, with its own {@code id}.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public GuestRecord get(String hotelId, String guestId) {
        return get(hotelId, guestId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public GuestRecord get(String hotelId, String guestId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/guests/{guest_id}", List.of(hotelId, guestId), null, null, false),
                options, GuestRecord.class);
    }

    /**
     * Get a note about a guest.
     *
     * 404 once it is removed.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public GuestNote getNote(String hotelId, String guestId, String noteId) {
        return getNote(hotelId, guestId, noteId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public GuestNote getNote(String hotelId, String guestId, String noteId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/guests/{guest_id}/notes/{note_id}", List.of(hotelId, guestId, noteId),
                                      null, null, false),
                options, GuestNote.class);
    }

    /**
     * List the notes about a guest.
     *
     * The oldest first.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public GuestNotePage listNotes(String hotelId, String guestId) {
        return listNotes(hotelId, guestId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public GuestNotePage listNotes(String hotelId, String guestId, ListGuestNotesParams params) {
        return listNotes(hotelId, guestId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public GuestNotePage listNotes(String hotelId, String guestId, ListGuestNotesParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/guests/{guest_id}/notes", List.of(hotelId, guestId), params, null, false), options,
                GuestNotePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<GuestNote> listNotesAll(String hotelId, String guestId, ListGuestNotesParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/hotels/{hotel_id}/guests/{guest_id}/notes", List.of(hotelId, guestId), params, null, false),
                GuestNote.class, false);
    }

    /**
     * List the reservations of a guest.
     *
     * Those that the guest has made or has a room in, the latest check-out first.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationPage listReservations(String hotelId, String guestId) {
        return listReservations(hotelId, guestId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationPage listReservations(String hotelId, String guestId, ListGuestReservationsParams params) {
        return listReservations(hotelId, guestId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listReservations(String hotelId, String guestId, ListGuestReservationsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/guests/{guest_id}/reservations", List.of(hotelId, guestId), params, null, false),
                options, ReservationPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Reservation> listReservationsAll(String hotelId, String guestId, ListGuestReservationsParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/hotels/{hotel_id}/guests/{guest_id}/reservations", List.of(hotelId, guestId), params, null, false),
                Reservation.class, false);
    }

    /**
     * Merge a duplicate into a guest.
     *
     * The reservations and notes of the duplicate move to the guest, whose details keep their values and get those
     * that they lack. The id of the duplicate then stands for the guest. It cannot be undone, and repeating it
     * changes nothing. 422 if the duplicate has more than 200 reservations: merge the other way round.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public GuestRecord merge(String hotelId, String guestId, GuestMerge body) {
        return merge(hotelId, guestId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public GuestRecord merge(String hotelId, String guestId, GuestMerge body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/guests/{guest_id}/merge", List.of(hotelId, guestId), null, body, true), options,
                GuestRecord.class);
    }

    /**
     * Change a guest.
     *
     * The guest's reservations keep their own contact details, to which their mails are sent.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public GuestRecord update(String hotelId, String guestId, GuestRecordUpdate body) {
        return update(hotelId, guestId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public GuestRecord update(String hotelId, String guestId, GuestRecordUpdate body, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/hotels/{hotel_id}/guests/{guest_id}", List.of(hotelId, guestId), null, body, false),
                options, GuestRecord.class);
    }
}
