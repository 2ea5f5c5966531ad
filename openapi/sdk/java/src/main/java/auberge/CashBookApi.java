// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class CashBookApi {
    private final Transport transport;

    CashBookApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Add an entry to the cash book.
     *
     * It counts on the present business day, and goes into the journal without its reason. A {@code count} enters its
     * difference, so that the balance is the cash that was counted. 422 if more would leave the drawer than it has.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public CashEntry createEntry(String hotelId, CashEntryCreate body) {
        return createEntry(hotelId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CashEntry createEntry(String hotelId, CashEntryCreate body, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/hotels/{hotel_id}/cash-book/entries", List.of(hotelId), null, body, true), options, CashEntry.class);
    }

    /**
     * Get a day of the cash book.
     *
     * The cash in the drawer, the takings by method, and the cash that each person has handled.
     *
     * Scope: {@code billing:write} or {@code books:read} or {@code hotel:manage}.
     */
    public CashDay getDay(String hotelId) {
        return getDay(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public CashDay getDay(String hotelId, GetCashDayParams params) {
        return getDay(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CashDay getDay(String hotelId, GetCashDayParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/cash-book", List.of(hotelId), params, null, false), options, CashDay.class);
    }

    /**
     * Get an entry of the cash book.
     *
     * With the number of its reversal, if it has one.
     *
     * Scope: {@code billing:write} or {@code books:read} or {@code hotel:manage}.
     */
    public CashEntry getEntry(String hotelId, Long entryNumber) {
        return getEntry(hotelId, entryNumber, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CashEntry getEntry(String hotelId, Long entryNumber, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/cash-book/entries/{entry_number}", List.of(hotelId, entryNumber), null, null, false),
                options, CashEntry.class);
    }

    /**
     * List the entries of the cash book.
     *
     * Those of one business day, the oldest first. Payments and refunds in cash are entered automatically.
     *
     * Scope: {@code billing:write} or {@code books:read} or {@code hotel:manage}.
     */
    public CashEntryPage listEntries(String hotelId) {
        return listEntries(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public CashEntryPage listEntries(String hotelId, ListCashEntriesParams params) {
        return listEntries(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CashEntryPage listEntries(String hotelId, ListCashEntriesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/cash-book/entries", List.of(hotelId), params, null, false), options,
                CashEntryPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<CashEntry> listEntriesAll(String hotelId, ListCashEntriesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/cash-book/entries", List.of(hotelId), params, null, false),
                CashEntry.class, false);
    }

    /**
     * Reverse an entry of the cash book.
     *
     * For one that staff has made by mistake. Returns the reversal, which counts on the present business day.
     * Repeating it changes nothing. A payment or a refund is corrected on its reservation or company.
     *
     * Scope: {@code billing:write} or {@code hotel:manage}.
     */
    public CashEntry reverseEntry(String hotelId, Long entryNumber) {
        return reverseEntry(hotelId, entryNumber, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public CashEntry reverseEntry(String hotelId, Long entryNumber, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/hotels/{hotel_id}/cash-book/entries/{entry_number}/reverse",
                                      List.of(hotelId, entryNumber), null, null, true),
                options, CashEntry.class);
    }
}
