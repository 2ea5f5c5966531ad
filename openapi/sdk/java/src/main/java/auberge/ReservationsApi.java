// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ReservationsApi {
    private final Transport transport;

    ReservationsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Book for a guest.
     *
     * For staff, by phone or at the desk. The reservation belongs to the hotel, and has the deposit and the fees of
     * its rate plan unless the request names others. Record a payment with {@code POST /v1/payments} and the payment
     * method {@code cash}, {@code card_terminal} or {@code bank_transfer}. Refused like other reservations: 409 {@code sold-out},
     * {@code stop-sell}, {@code stay-restricted} or {@code inactive}, 410 {@code offer-expired}.
     *
     * Staff also gets offers for a stay that began up to seven days ago, and may be over. Its past nights need no
     * free room, and the calendar's restrictions do not apply. It can be cancelled for at least seven days, unless
     * it is checked in or out.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation bookForGuest(String hotelId, DeskReservationCreate body) {
        return bookForGuest(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation bookForGuest(String hotelId, DeskReservationCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/reservations", List.of(hotelId), null, body, true), options, Reservation.class);
    }

    /**
     * List reservations.
     *
     * Your own reservations, newest first. With {@code hotel_id}, for staff of the hotel: its confirmed reservations by
     * check-in date. A client of one hotel that lacks {@code reservations:write} can omit {@code hotel_id}.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationPage list(ListReservationsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage list(ListReservationsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reservations", List.of(), params, null, false), options, ReservationPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Reservation> listAll(ListReservationsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/reservations", List.of(), params, null, false), Reservation.class, false);
    }

    /**
     * Cancel a reservation.
     *
     * A hold is released free of charge. A guest or partner who cancels a confirmed reservation gets
     * {@code refund_if_cancelled_now} back, until {@code cancellation.cancellable_until}. When the hotel cancels, with
     * {@code hotel:manage}, everything is refunded unless it sets a {@code fee}; it can cancel until check-out. 409
     * {@code cancellation-closed} afterwards, {@code wrong-status} after check-in or a no-show. Cancelling again returns the
     * same reservation. Staff who sign in as people need a recent sign-in if money is refunded.
     *
     * Scope: {@code reservations:write} or {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation cancel(String reservationId) {
        return cancel(reservationId, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public Reservation cancel(String reservationId, ReservationCancel body) {
        return cancel(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation cancel(String reservationId, ReservationCancel body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/cancel", List.of(reservationId), null, body, true),
                options, Reservation.class);
    }

    /**
     * Change the stay.
     *
     * To other dates, rooms, guests, extras or another rate of the same hotel. {@code change} in the response shows the
     * cost; with {@code dry_run} nothing else happens. A hold gets the new stay and total. If a paid stay gets cheaper,
     * the difference is refunded. If it gets dearer, guests and partners pay the difference first: the rooms of both
     * stays are held for 15 minutes, and without the payment the reservation stays as it was. When the hotel changes
     * the stay, the difference is due at the hotel; it can also change the stay of a guest who is there. Guests and
     * partners change anything while cancellation is free. After that they can make the stay longer or shorter, and
     * the part given up incurs the cancellation fee. 409 {@code change-closed} if the dates cannot change any more,
     * {@code sold-out}, {@code stop-sell} or {@code stay-restricted} if the new stay is not available, 410 {@code offer-expired}.
     *
     * Scope: {@code reservations:write} or {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation change(String reservationId, ReservationChange body) {
        return change(reservationId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public Reservation change(String reservationId, ReservationChange body, ChangeReservationParams params) {
        return change(reservationId, body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation change(String reservationId, ReservationChange body, ChangeReservationParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/change", List.of(reservationId), params, body, true),
                options, Reservation.class);
    }

    /**
     * Confirm a reservation without a payment.
     *
     * For a hold for which nothing is due now. 409 {@code payment-required} if it needs a payment or a card, by its rate
     * plan or because a limit of unpaid bookings is reached. Unless it is the verified address of the user's
     * account, the guest is mailed a code, at most once a minute: 409 {@code email-code-required}, and 422 for a wrong
     * code. 409 {@code too-many-holds} if a limit is reached and nothing can be paid. Partners and staff have no limits
     * and need no code. Confirming again returns the same reservation.
     *
     * It also accepts an option. If staff confirms one that awaits a payment, that amount becomes a deposit with a
     * due date.
     *
     * Scope: {@code reservations:write} or {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation confirm(String reservationId) {
        return confirm(reservationId, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public Reservation confirm(String reservationId, ReservationConfirm body) {
        return confirm(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation confirm(String reservationId, ReservationConfirm body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/confirm", List.of(reservationId), null, body, true),
                options, Reservation.class);
    }

    /**
     * Create a reservation.
     *
     * Holds the rooms for 15 minutes at the price of the offer. {@code payment.awaits} names the step that confirms it. A
     * reservation with a total of 0 is {@code confirmed} at once, unless a user has to prove an address first. 409
     * {@code sold-out}, {@code stop-sell}, {@code stay-restricted} or {@code inactive}, with alternatives; 409 {@code too-many-holds} with
     * the
     * {@code limit}; 410 {@code offer-expired}, with a fresh offer. 429 when too many unpaid rooms are held from a visitor's
     * network; holds that were released count for up to 25 minutes.
     *
     * Scope: {@code reservations:write}.
     */
    public Reservation create(ReservationCreate body) {
        return create(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation create(ReservationCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations", List.of(), null, body, true), options, Reservation.class);
    }

    /**
     * Extend the time to pay a deposit.
     *
     * Gives the unpaid deposit of a confirmed reservation another due date. It sends no mail.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation extendDeposit(String reservationId, DepositExtend body) {
        return extendDeposit(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation extendDeposit(String reservationId, DepositExtend body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/reservations/{reservation_id}/extend-deposit", List.of(reservationId), null, body, true), options,
                Reservation.class);
    }

    /**
     * Extend an option.
     *
     * Gives an open option another last day, and mails the guest the offer again. The due date of its deposit moves
     * with it. 409 {@code wrong-status} once it is accepted, released or expired.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation extendOption(String reservationId, OptionExtend body) {
        return extendOption(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation extendOption(String reservationId, OptionExtend body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/extend-option", List.of(reservationId), null, body, true),
                options, Reservation.class);
    }

    /**
     * Mail the link to a booking.
     *
     * If there is a booking with this number and mail address, the guest gets the link to it by mail, at most once a
     * minute. The response is the same if there is none. 422 if the number has a typing error.
     */
    public void find(ReservationFind body) {
        find(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void find(ReservationFind body, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/reservations/find", List.of(), null, body, true), options);
    }

    /**
     * Get a reservation.
     *
     * The bearer of the secret link in a guest's mail needs no token: the link's {@code key} is enough.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public Reservation get(String reservationId) {
        return get(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation get(String reservationId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reservations/{reservation_id}", List.of(reservationId), null, null, false), options,
                Reservation.class);
    }

    /**
     * Get the stay as a calendar file.
     *
     * iCalendar (RFC 5545), for the guest's calendar.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public byte[] getCalendar(String reservationId) {
        return getCalendar(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getCalendar(String reservationId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/reservations/{reservation_id}/calendar.ics", List.of(reservationId), null, null, false), options);
    }

    /**
     * Get the confirmation as PDF.
     *
     * It contains the guest's secret link only for whoever has the guest's rights: the user who has booked, with the
     * scope {@code reservations:write}, or a caller with the link's {@code key}. A partner does not get it.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public byte[] getConfirmation(String reservationId) {
        return getConfirmation(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getConfirmation(String reservationId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/reservations/{reservation_id}/confirmation.pdf", List.of(reservationId), null, null, false), options);
    }

    /**
     * Get the reservations of a hotel as CSV.
     *
     * One file with all items of {@code listHotelReservations}, and a row for each.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public byte[] getCsvForHotel(String hotelId) {
        return getCsvForHotel(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public byte[] getCsvForHotel(String hotelId, GetHotelReservationsCsvParams params) {
        return getCsvForHotel(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getCsvForHotel(String hotelId, GetHotelReservationsCsvParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/reservations.csv", List.of(hotelId), params, null, false), options);
    }

    /**
     * Import reservations.
     *
     * For managers. Takes the export of a portal or of another program, or a file with the columns {@code reference},
     * {@code check_in}, {@code check_out}, {@code room_type}, {@code adults}, {@code total} and {@code status}, and optionally {@code
     * children}, {@code name},
     * {@code email}, {@code phone}, {@code country}, {@code paid}, {@code source}, {@code room} and {@code company}. Rows with one
     * reference are the rooms of one reservation. Headings and values are recognised where they have one meaning, and listed in {@code
     * guesses}; the others are {@code errors} with {@code settled_by}. Read {@code warnings} and {@code unread_columns} of a dry run first.
     *
     * No mail is sent and nothing is charged. A file with an error changes nothing, and neither does a second run.
     * Naming a company also needs {@code reservations:read}.
     *
     * Scope: {@code imports:write} or {@code hotel:manage}.
     */
    public ReservationImportResult importAll(String hotelId, ReservationImport body) {
        return importAll(hotelId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationImportResult importAll(String hotelId, ReservationImport body, ImportReservationsParams params) {
        return importAll(hotelId, body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationImportResult importAll(
            String hotelId, ReservationImport body, ImportReservationsParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/reservations/import", List.of(hotelId), params, body, true), options,
                ReservationImportResult.class);
    }

    /**
     * List the reservations of a hotel.
     *
     * All that were confirmed: by check-in date, or with {@code date_type=booking} in the order of their creation.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationPage listForHotel(String hotelId) {
        return listForHotel(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationPage listForHotel(String hotelId, ListHotelReservationsParams params) {
        return listForHotel(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listForHotel(String hotelId, ListHotelReservationsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/reservations", List.of(hotelId), params, null, false), options,
                ReservationPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Reservation> listForHotelAll(String hotelId, ListHotelReservationsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/reservations", List.of(hotelId), params, null, false),
                Reservation.class, false);
    }

    /**
     * Get the history of a reservation.
     *
     * For staff: events, who caused them, and colleagues' notes and emails, in chronological order.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public HistoryEntryPage listHistory(String reservationId) {
        return listHistory(reservationId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public HistoryEntryPage listHistory(String reservationId, ListReservationHistoryParams params) {
        return listHistory(reservationId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HistoryEntryPage listHistory(String reservationId, ListReservationHistoryParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reservations/{reservation_id}/history", List.of(reservationId), params, null, false),
                options, HistoryEntryPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HistoryEntry> listHistoryAll(String reservationId, ListReservationHistoryParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/reservations/{reservation_id}/history", List.of(reservationId), params, null, false),
                HistoryEntry.class, false);
    }

    /**
     * Reinstate a cancelled reservation.
     *
     * It is confirmed again on its former terms and prices, until its check-out time and if its rooms are free.
     * Restrictions do not apply. Its fee is reversed, its charges and discounts return, credit notes stay, and the
     * guest is mailed. Money that has gone back is due again, and is never collected automatically. If the guest or
     * a partner has cancelled, the saved card is not charged for the rest either: they get a payment link. A hold,
     * and a booking that its portal has cancelled, get 409 {@code not-reinstatable}. The {@code reason} is kept as a note for
     * staff. Repeating it changes nothing.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation reinstate(String reservationId) {
        return reinstate(reservationId, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public Reservation reinstate(String reservationId, CorrectionReason body) {
        return reinstate(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation reinstate(String reservationId, CorrectionReason body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/reinstate", List.of(reservationId), null, body, true),
                options, Reservation.class);
    }

    /**
     * Turn off the guest's links.
     *
     * Links and QR codes from all earlier mails and documents stop working. The next mail to the guest contains a
     * new link. For the owner and staff.
     *
     * Scope: {@code reservations:write} or {@code desk:write} or {@code hotel:manage}.
     */
    public void revokeLinks(String reservationId) {
        revokeLinks(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void revokeLinks(String reservationId, RequestOptions options) {
        transport.sendForBytes(
                new Call("DELETE", "/v1/reservations/{reservation_id}/links", List.of(reservationId), null, null, false), options);
    }

    /**
     * Mail the guest a new link.
     *
     * Links and QR codes from earlier mails and documents stop working. The response does not contain the link. For
     * the owner and staff, once the reservation was confirmed; at most once a minute.
     *
     * Scope: {@code reservations:write} or {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation sendLink(String reservationId) {
        return sendLink(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation sendLink(String reservationId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/links", List.of(reservationId), null, null, true),
                options, Reservation.class);
    }

    /**
     * Change guest details or special requests.
     *
     * A new mail address gets a new secret link by mail, and the link that the old mailbox has stops working.
     *
     * Scope: {@code reservations:write} or {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation update(String reservationId, ReservationUpdate body) {
        return update(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation update(String reservationId, ReservationUpdate body, RequestOptions options) {
        return transport.send(new Call("PATCH", "/v1/reservations/{reservation_id}", List.of(reservationId), null, body, false), options,
                Reservation.class);
    }

    /**
     * Give up a change that is not paid.
     *
     * The rooms of the new stay are released, and the reservation stays as it was. Does nothing if no change waits
     * for a payment.
     *
     * Scope: {@code reservations:write} or {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation withdrawChange(String reservationId) {
        return withdrawChange(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation withdrawChange(String reservationId, RequestOptions options) {
        return transport.send(new Call("DELETE", "/v1/reservations/{reservation_id}/change", List.of(reservationId), null, null, false),
                options, Reservation.class);
    }
}
