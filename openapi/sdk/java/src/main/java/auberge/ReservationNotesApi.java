// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ReservationNotesApi {
    private final Transport transport;

    ReservationNotesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the notes of a reservation.
     *
     * For staff, the oldest first. They include the reasons for overriding restrictions and for reinstating it.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationNotePage list(String reservationId) {
        return list(reservationId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationNotePage list(String reservationId, ListReservationNotesParams params) {
        return list(reservationId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationNotePage list(String reservationId, ListReservationNotesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reservations/{reservation_id}/notes", List.of(reservationId), params, null, false),
                options, ReservationNotePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<ReservationNote> listAll(String reservationId, ListReservationNotesParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/reservations/{reservation_id}/notes", List.of(reservationId), params, null, false),
                ReservationNote.class, false);
    }

    /**
     * Add a note to a reservation.
     *
     * For colleagues: guests do not see it. A reservation has at most 100 notes.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public ReservationNote create(String reservationId, NoteCreate body) {
        return create(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationNote create(String reservationId, NoteCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/notes", List.of(reservationId), null, body, true),
                options, ReservationNote.class);
    }

    /**
     * Get a note of a reservation.
     *
     * For staff.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationNote get(String reservationId, String noteId) {
        return get(reservationId, noteId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationNote get(String reservationId, String noteId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/reservations/{reservation_id}/notes/{note_id}", List.of(reservationId, noteId), null, null, false),
                options, ReservationNote.class);
    }
}
