// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class InvoicesApi {
    private final Transport transport;

    InvoicesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List the invoices of a hotel.
     *
     * With their credit notes, the newest first; with {@code updated_since}, the latest change first.
     *
     * Scope: {@code invoices:read} or {@code billing:write} or {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public InvoicePage list(String hotelId) {
        return list(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public InvoicePage list(String hotelId, ListInvoicesParams params) {
        return list(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public InvoicePage list(String hotelId, ListInvoicesParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/invoices", List.of(hotelId), params, null, false), options, InvoicePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Invoice> listAll(String hotelId, ListInvoicesParams params) {
        return new Listing<>(
                transport, new Call("GET", "/v1/hotels/{hotel_id}/invoices", List.of(hotelId), params, null, false), Invoice.class, false);
    }

    /**
     * Cancel an invoice with a credit note.
     *
     * Its charges can then be invoiced again, for example with another address. No money is refunded, and the folio
     * does not change. Repeating it returns the same credit note.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Invoice cancel(String invoiceId) {
        return cancel(invoiceId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Invoice cancel(String invoiceId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/invoices/{invoice_id}/credit-note", List.of(invoiceId), null, null, true), options, Invoice.class);
    }

    /**
     * Issue an invoice.
     *
     * It has the charges of one {@code payer}, or some of them. With days to pay, its open amount is neither asked of the
     * guest nor charged to the saved card; record its {@code bank_transfer} with {@code POST /v1/payments}. It replaces the
     * {@code simplified} invoices of these charges, which get credit notes, and is mailed to its payer. Without a {@code vat_id}
     * of the hotel it is a plain bill.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public Invoice create(String reservationId, InvoiceCreate body) {
        return create(reservationId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Invoice create(String reservationId, InvoiceCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/reservations/{reservation_id}/invoices", List.of(reservationId), null, body, true),
                options, Invoice.class);
    }

    /**
     * Get an invoice or a credit note.
     *
     * Returns it as data. It is also available as PDF and as XML.
     *
     * Scope: {@code invoices:read} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public Invoice get(String invoiceId) {
        return get(invoiceId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Invoice get(String invoiceId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/invoices/{invoice_id}", List.of(invoiceId), null, null, false), options, Invoice.class);
    }

    /**
     * Get an invoice as PDF.
     *
     * A PDF/A-3 with the XML inside (Factur-X, ZUGFeRD; profile EN 16931).
     *
     * Scope: {@code invoices:read} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public byte[] getDocument(String invoiceId) {
        return getDocument(invoiceId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getDocument(String invoiceId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/invoices/{invoice_id}/invoice.pdf", List.of(invoiceId), null, null, false), options);
    }

    /**
     * Get the charges without an invoice.
     *
     * For staff: each payer's sum, and the detail without which its invoice is withheld. Set the hotel's {@code vat_id},
     * or call {@code createInvoice} with a {@code buyer}.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public UninvoicedCharges getUninvoicedCharges(String reservationId) {
        return getUninvoicedCharges(reservationId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public UninvoicedCharges getUninvoicedCharges(String reservationId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/reservations/{reservation_id}/uninvoiced-charges", List.of(reservationId), null, null, false), options,
                UninvoicedCharges.class);
    }

    /**
     * Get an invoice as XML.
     *
     * EN 16931, in the syntax UN/CEFACT Cross Industry Invoice. It is not found unless the invoice {@code has_xml}.
     *
     * Scope: {@code invoices:read} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public byte[] getXml(String invoiceId) {
        return getXml(invoiceId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getXml(String invoiceId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/invoices/{invoice_id}/invoice.xml", List.of(invoiceId), null, null, false), options);
    }

    /**
     * List the invoices of a reservation.
     *
     * With their credit notes, in the order of their issue.
     *
     * Scope: {@code invoices:read} or {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or
     * {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public InvoicePage listForReservation(String reservationId) {
        return listForReservation(reservationId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public InvoicePage listForReservation(String reservationId, ListReservationInvoicesParams params) {
        return listForReservation(reservationId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public InvoicePage listForReservation(String reservationId, ListReservationInvoicesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/reservations/{reservation_id}/invoices", List.of(reservationId), params, null, false),
                options, InvoicePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Invoice> listForReservationAll(String reservationId, ListReservationInvoicesParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/reservations/{reservation_id}/invoices", List.of(reservationId), params, null, false), Invoice.class,
                false);
    }

    /**
     * List reservations without an invoice.
     *
     * Reservations that are over, and whose guests have charges that are not invoiced automatically: imported ones,
     * those that ended before the hotel was moved to this server, those of erased guests, and those whose invoice
     * would have lacked the hotel's {@code vat_id} or a required address. The oldest come first. {@code getUninvoicedCharges}
     * names the detail. Call {@code createInvoice} for each payer; after an erasure, without a {@code buyer}. The list is empty
     * while invoices are turned off.
     *
     * Scope: {@code reservations:read} or {@code desk:write} or {@code billing:write} or {@code refunds:write} or {@code exports:read} or
     * {@code hotel:manage}.
     */
    public ReservationPage listUninvoicedReservations(String hotelId) {
        return listUninvoicedReservations(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationPage listUninvoicedReservations(String hotelId, ListUninvoicedReservationsParams params) {
        return listUninvoicedReservations(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationPage listUninvoicedReservations(String hotelId, ListUninvoicedReservationsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/uninvoiced-reservations", List.of(hotelId), params, null, false),
                options, ReservationPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Reservation> listUninvoicedReservationsAll(String hotelId, ListUninvoicedReservationsParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/hotels/{hotel_id}/uninvoiced-reservations", List.of(hotelId), params, null, false), Reservation.class,
                false);
    }
}
