// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ExportsApi {
    private final Transport transport;

    ExportsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Export a hotel.
     *
     * One line for {@code auberge import hotels}. Its invoices continue after the last number here. It needs a recent
     * sign-in, and is in the security log.
     *
     * Scope: {@code exports:read} or {@code hotel:manage}.
     */
    public byte[] getHotel(String hotelId) {
        return getHotel(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getHotel(String hotelId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/export/hotel.jsonl", List.of(hotelId), null, null, false), options);
    }

    /**
     * Import the invoices of an export.
     *
     * For managers, after the reservations. Each must be unchanged, and follow the hotel's last one. Repeating it
     * changes nothing. The body can have 16 MiB.
     *
     * Scope: {@code imports:write} or {@code hotel:manage}.
     */
    public void importInvoiceRecords(String hotelId, InvoiceRecords body) {
        importInvoiceRecords(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void importInvoiceRecords(String hotelId, InvoiceRecords body, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/hotels/{hotel_id}/export/invoices", List.of(hotelId), null, body, true), options);
    }

    /**
     * Import the records of an export.
     *
     * For managers of the same hotel on another server, after its rooms. The entries of accounts come after the
     * invoices. Records keep their ids. No mail is sent and nothing is charged. Repeating it changes nothing. The
     * body can have 16 MiB.
     *
     * A hotel that has postings refuses the records of the kind {@code books}. Without them, the past of each record is an
     * opening entry. Records from a release with another archive version are refused: upgrade the older server
     * first.
     *
     * Scope: {@code imports:write} or {@code hotel:manage}.
     */
    public OriginalRecordsResult importRecords(String hotelId, OriginalRecords body) {
        return importRecords(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public OriginalRecordsResult importRecords(String hotelId, OriginalRecords body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/export/records", List.of(hotelId), null, body, true), options,
                OriginalRecordsResult.class);
    }

    /**
     * Export invoices.
     *
     * With their credit notes, the newest first, in the form that an import takes over unchanged. The first page
     * needs a recent sign-in, and is in the security log.
     *
     * Scope: {@code exports:read} or {@code hotel:manage}.
     */
    public InvoiceRecordPage listInvoices(String hotelId) {
        return listInvoices(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public InvoiceRecordPage listInvoices(String hotelId, ExportInvoicesParams params) {
        return listInvoices(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public InvoiceRecordPage listInvoices(String hotelId, ExportInvoicesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/export/invoices", List.of(hotelId), params, null, false), options,
                InvoiceRecordPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<InvoiceRecord> listInvoicesAll(String hotelId, ExportInvoicesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/export/invoices", List.of(hotelId), params, null, false),
                InvoiceRecord.class, false);
    }

    /**
     * Export records.
     *
     * The books, companies, guests, blocks, reservations with open options, the entries of companies' accounts and
     * of the cash book, in this order and in the form that an import takes over. A page can be short and still have
     * a next one. The first page needs a recent sign-in, and is in the security log.
     *
     * Scope: {@code exports:read} or {@code hotel:manage}.
     */
    public OriginalRecordPage listRecords(String hotelId) {
        return listRecords(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public OriginalRecordPage listRecords(String hotelId, ExportRecordsParams params) {
        return listRecords(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public OriginalRecordPage listRecords(String hotelId, ExportRecordsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/export/records", List.of(hotelId), params, null, false), options,
                OriginalRecordPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<OriginalRecord> listRecordsAll(String hotelId, ExportRecordsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/export/records", List.of(hotelId), params, null, false),
                OriginalRecord.class, false);
    }

    /**
     * Export reservations.
     *
     * All that were confirmed, by check-in date, with their guests, charges, payments and notes. The first page
     * needs a recent sign-in, and is in the security log.
     *
     * Scope: {@code exports:read} or {@code hotel:manage}.
     */
    public ReservationRecordPage listReservations(String hotelId) {
        return listReservations(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReservationRecordPage listReservations(String hotelId, ExportReservationsParams params) {
        return listReservations(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReservationRecordPage listReservations(String hotelId, ExportReservationsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/export/reservations", List.of(hotelId), params, null, false), options,
                ReservationRecordPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<ReservationRecord> listReservationsAll(String hotelId, ExportReservationsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/export/reservations", List.of(hotelId), params, null, false),
                ReservationRecord.class, false);
    }
}
