// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class FrontDeskApi {
    private final Transport transport;

    FrontDeskApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Check a guest in.
     *
     * Checks in all rooms whose time has come: from the beginning of their check-in date to 11:00 on their check-out
     * date, the hotel's local time; otherwise 409 {@code wrong-day} with {@code from} and {@code until}. {@code warnings} says if a room is
     * dirty, still occupied or missing.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation checkIn(String reservationId) {
        return checkIn(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation checkIn(String reservationId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/check-in", List.of(reservationId), null, null, true),
                options, Reservation.class);
    }

    /**
     * Check a guest out.
     *
     * Checks out all rooms that are in house. Before the last night it is an early departure: the nights from
     * {@code departed_on} on are released and taken off the folio, with their tourist taxes. They incur the fee of the
     * cancellation policy, unless the body sets another. The rest is refunded at the end of the hotel's day. After
     * the stay, a confirmed reservation can be checked out too: its check-in was not recorded. {@code warnings} has the
     * code {@code open_balance} if an amount is still due. A guest who is still checked in after the day of departure gets
     * 409 {@code overstayed}: extend the stay first, or send {@code keep_price}.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation checkOut(String reservationId) {
        return checkOut(reservationId, null, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public Reservation checkOut(String reservationId, ReservationCheckOut body) {
        return checkOut(reservationId, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public Reservation checkOut(String reservationId, CheckOutParams params) {
        return checkOut(reservationId, null, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation checkOut(String reservationId, ReservationCheckOut body, CheckOutParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/check-out", List.of(reservationId), params, body, true),
                options, Reservation.class);
    }

    /**
     * Get the emergency list as PDF.
     *
     * For working while the server is down: the guests in house, the next departures and the arrivals of the next
     * three days, with their rooms, phone numbers and balances, and the state of each room. Set the hotel's
     * {@code emergency_list_time} to have it mailed daily. With the numbers of many guests, it needs a recent sign-in.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public byte[] getEmergencyList(String hotelId) {
        return getEmergencyList(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getEmergencyList(String hotelId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/emergency-list.pdf", List.of(hotelId), null, null, false), options);
    }

    /**
     * Get the night audit.
     *
     * A business day ends by itself, at the hotel's {@code day_end_time}. This lists the decisions that are left: guests
     * who have neither arrived nor left, stays without a room, unpaid amounts, missing invoices and overbooked
     * nights.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public NightAudit getNightAudit(String hotelId) {
        return getNightAudit(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public NightAudit getNightAudit(String hotelId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/night-audit", List.of(hotelId), null, null, false), options, NightAudit.class);
    }

    /**
     * Get the guest register as CSV.
     *
     * One file with the entries of {@code listRegister}, and a row for each person.
     *
     * Scope: {@code desk:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public byte[] getRegisterCsv(String hotelId, GetRegisterCsvParams params) {
        return getRegisterCsv(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getRegisterCsv(String hotelId, GetRegisterCsvParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/register.csv", List.of(hotelId), params, null, false), options);
    }

    /**
     * Get the tape chart.
     *
     * The confirmed stays of at most 62 nights, in their rooms, and those of open options.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public TapeChart getTapeChart(String hotelId, GetTapeChartParams params) {
        return getTapeChart(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public TapeChart getTapeChart(String hotelId, GetTapeChartParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/tape-chart", List.of(hotelId), params, null, false), options, TapeChart.class);
    }

    /**
     * List the arrivals of a date.
     *
     * The stays with this check-in date, one for each room. Those whose guests have arrived, or have left again, are
     * included.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public HotelStayPage listArrivals(String hotelId, ListArrivalsParams params) {
        return listArrivals(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelStayPage listArrivals(String hotelId, ListArrivalsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/arrivals", List.of(hotelId), params, null, false), options, HotelStayPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelStay> listArrivalsAll(String hotelId, ListArrivalsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/arrivals", List.of(hotelId), params, null, false),
                HotelStay.class, false);
    }

    /**
     * List the departures of a date.
     *
     * The stays with this date of departure, one for each room. Early departures are included.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public HotelStayPage listDepartures(String hotelId, ListDeparturesParams params) {
        return listDepartures(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelStayPage listDepartures(String hotelId, ListDeparturesParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/departures", List.of(hotelId), params, null, false), options, HotelStayPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelStay> listDeparturesAll(String hotelId, ListDeparturesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/departures", List.of(hotelId), params, null, false),
                HotelStay.class, false);
    }

    /**
     * List unpaid deposits.
     *
     * Confirmed reservations with a {@code payment.deposit}, by its due date. Record a transfer with {@code POST /v1/payments},
     * its {@code amount} and the payment method {@code bank_transfer}. An overdue deposit cancels nothing.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationPage listDeposits(String hotelId) {
        return listDeposits(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationPage listDeposits(String hotelId, ListDepositsParams params) {
        return listDeposits(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listDeposits(String hotelId, ListDepositsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/deposits", List.of(hotelId), params, null, false), options, ReservationPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Reservation> listDepositsAll(String hotelId, ListDepositsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/deposits", List.of(hotelId), params, null, false),
                Reservation.class, false);
    }

    /**
     * List the in-house guests of a date.
     *
     * For today, the stays that are checked in now: with those who leave today or stay past their departure, and
     * without those who have not arrived. For another date, the stays that include its night.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public HotelStayPage listInHouse(String hotelId, ListInHouseParams params) {
        return listInHouse(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelStayPage listInHouse(String hotelId, ListInHouseParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/in-house", List.of(hotelId), params, null, false), options, HotelStayPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelStay> listInHouseAll(String hotelId, ListInHouseParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/in-house", List.of(hotelId), params, null, false),
                HotelStay.class, false);
    }

    /**
     * List open options.
     *
     * The holds that staff has made with {@code option_until}, by that date. Confirm one to accept it for the guest, and
     * cancel it to release its rooms.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationPage listOptions(String hotelId) {
        return listOptions(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationPage listOptions(String hotelId, ListOptionsParams params) {
        return listOptions(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listOptions(String hotelId, ListOptionsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/options", List.of(hotelId), params, null, false), options, ReservationPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Reservation> listOptionsAll(String hotelId, ListOptionsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/options", List.of(hotelId), params, null, false),
                Reservation.class, false);
    }

    /**
     * List overdue arrivals.
     *
     * For the night audit: the stays with a check-in in the 60 days before the date that are still expected. They
     * stay so until staff checks them in or, after their last night, out, marks them as no-shows, or cancels them.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public HotelStayPage listOverdueArrivals(String hotelId, ListOverdueArrivalsParams params) {
        return listOverdueArrivals(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public HotelStayPage listOverdueArrivals(String hotelId, ListOverdueArrivalsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/overdue-arrivals", List.of(hotelId), params, null, false), options,
                HotelStayPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<HotelStay> listOverdueArrivalsAll(String hotelId, ListOverdueArrivalsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/overdue-arrivals", List.of(hotelId), params, null, false),
                HotelStay.class, false);
    }

    /**
     * List unpaid payment links.
     *
     * Reservations with a {@code payment.open_request}, by check-in date: a charge has failed or needs the guest, or staff
     * has sent a link.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationPage listPaymentRequests(String hotelId) {
        return listPaymentRequests(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationPage listPaymentRequests(String hotelId, ListPaymentRequestsParams params) {
        return listPaymentRequests(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listPaymentRequests(String hotelId, ListPaymentRequestsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/payment-requests", List.of(hotelId), params, null, false), options,
                ReservationPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Reservation> listPaymentRequestsAll(String hotelId, ListPaymentRequestsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/payment-requests", List.of(hotelId), params, null, false),
                Reservation.class, false);
    }

    /**
     * List the guest register.
     *
     * The registered stays that begin in a period of at most two years, by their date of arrival. Stays that were
     * cancelled or did not come have no entry. Numbers of documents, and the addresses of many people, need a recent
     * sign-in and are in the security log.
     *
     * Scope: {@code desk:write} or {@code exports:read} or {@code hotel:manage}.
     */
    public RegisterEntryPage listRegister(String hotelId, ListRegisterParams params) {
        return listRegister(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public RegisterEntryPage listRegister(String hotelId, ListRegisterParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/register", List.of(hotelId), params, null, false), options, RegisterEntryPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<RegisterEntry> listRegisterAll(String hotelId, ListRegisterParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/register", List.of(hotelId), params, null, false),
                RegisterEntry.class, false);
    }

    /**
     * Mark a reservation as a no-show.
     *
     * For all rooms that are still expected, from the time of their check-in date at which check-in begins. Incurs
     * the cancellation fee at that time, and releases the rooms. The rest is refunded at the end of the day, because
     * until then the no-show can be undone.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation noShow(String reservationId) {
        return noShow(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation noShow(String reservationId, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/no-show", List.of(reservationId), null, null, true),
                options, Reservation.class);
    }

    /**
     * Send a guest the keys.
     *
     * Mails the hotel's text on keys and door codes ({@code mail_texts}) now, or once more. Otherwise it is mailed from
     * two days before arrival, once the stay is paid or guaranteed. Until then the night audit has the task
     * {@code keys_withheld} on the day of arrival. 422 if the hotel has no such text, or the guest has no address.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public void sendKeys(String reservationId) {
        sendKeys(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void sendKeys(String reservationId, RequestOptions options) {
        transport.sendForBytes(
                new Call("POST", "/v1/reservations/{reservation_id}/send-keys", List.of(reservationId), null, null, true), options);
    }

    /**
     * Undo a check-in.
     *
     * Allowed until the hotel's day ends ({@code day_end_time}). The reservation is confirmed again. Repeating it changes
     * nothing.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation undoCheckIn(String reservationId) {
        return undoCheckIn(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation undoCheckIn(String reservationId, RequestOptions options) {
        return transport.send(new Call("DELETE", "/v1/reservations/{reservation_id}/check-in", List.of(reservationId), null, null, false),
                options, Reservation.class);
    }

    /**
     * Undo a check-out.
     *
     * Allowed until the hotel's day ends ({@code day_end_time}). The guest is checked in again, or expected if there was
     * no check-in. Nights that an early departure released are taken again if they are free; otherwise 409
     * {@code sold-out} with the {@code night}, and nothing changes.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation undoCheckOut(String reservationId) {
        return undoCheckOut(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation undoCheckOut(String reservationId, RequestOptions options) {
        return transport.send(new Call("DELETE", "/v1/reservations/{reservation_id}/check-out", List.of(reservationId), null, null, false),
                options, Reservation.class);
    }

    /**
     * Undo a no-show.
     *
     * Allowed until the hotel's day ends ({@code day_end_time}). The reservation is confirmed again, and nothing is kept
     * or refunded. Its nights are taken again if they are free; otherwise 409 {@code sold-out} with the {@code night}, and
     * nothing changes.
     *
     * Scope: {@code desk:write} or {@code hotel:manage}.
     */
    public Reservation undoNoShow(String reservationId) {
        return undoNoShow(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Reservation undoNoShow(String reservationId, RequestOptions options) {
        return transport.send(new Call("DELETE", "/v1/reservations/{reservation_id}/no-show", List.of(reservationId), null, null, false),
                options, Reservation.class);
    }
}
