// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class BooksApi {
    private final Transport transport;

    BooksApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Get the state of the books.
     *
     * The open day, and the closed days of a period of at most 732 days with their hashes. {@code auberge check} verifies
     * these.
     *
     * Scope: {@code books:read} or {@code hotel:manage}.
     */
    public Books get(String hotelId) {
        return get(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public Books get(String hotelId, GetBooksParams params) {
        return get(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Books get(String hotelId, GetBooksParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/books", List.of(hotelId), params, null, false), options, Books.class);
    }

    /**
     * Get the adjustments by staff as a table.
     *
     * One CSV file with all items of {@code listAdjustments}.
     *
     * Scope: {@code books:read} or {@code hotel:manage}.
     */
    public byte[] getAdjustmentsCsv(String hotelId, GetAdjustmentsCsvParams params) {
        return getAdjustmentsCsv(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getAdjustmentsCsv(String hotelId, GetAdjustmentsCsvParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/adjustments.csv", List.of(hotelId), params, null, false), options);
    }

    /**
     * Get the books of a period as an archive.
     *
     * A ZIP file for the accountant: the journal of the closed days as CSV, for beancount and as DATEV batches, the
     * trial balance, the cash book, and the invoices and credit notes that were issued in the period, at most
     * 20,000, with their list. The folder {@code chains} has the hash chains of both days and invoices, which the script
     * in the guide to the books verifies. The file is sent while it is written; after a failure, the connection ends
     * early. It needs a recent sign-in, and is in the security log.
     *
     * Scope: {@code books:read} or {@code hotel:manage}.
     */
    public byte[] getArchive(String hotelId, GetBooksArchiveParams params) {
        return getArchive(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getArchive(String hotelId, GetBooksArchiveParams params, RequestOptions options) {
        return transport.sendForBytes(new Call("GET", "/v1/hotels/{hotel_id}/books.zip", List.of(hotelId), params, null, false), options);
    }

    /**
     * Get the journal for beancount.
     *
     * One file with the entries of the closed days of a period.
     *
     * Scope: {@code books:read} or {@code hotel:manage}.
     */
    public byte[] getJournalBeancount(String hotelId, GetJournalBeancountParams params) {
        return getJournalBeancount(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getJournalBeancount(String hotelId, GetJournalBeancountParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/journal.beancount", List.of(hotelId), params, null, false), options);
    }

    /**
     * Get the journal as CSV.
     *
     * One file with the entries of the closed days of a period.
     *
     * Scope: {@code books:read} or {@code hotel:manage}.
     */
    public byte[] getJournalCsv(String hotelId, GetJournalCsvParams params) {
        return getJournalCsv(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getJournalCsv(String hotelId, GetJournalCsvParams params, RequestOptions options) {
        return transport.sendForBytes(new Call("GET", "/v1/hotels/{hotel_id}/journal.csv", List.of(hotelId), params, null, false), options);
    }

    /**
     * Get the journal as a DATEV batch.
     *
     * One file in Windows-1252 with the entries of the closed days of a period. A batch has one fiscal year and
     * 99,999 rows at most.
     *
     * Scope: {@code books:read} or {@code hotel:manage}.
     */
    public byte[] getJournalDatev(String hotelId, GetJournalDatevParams params) {
        return getJournalDatev(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getJournalDatev(String hotelId, GetJournalDatevParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/journal.datev.csv", List.of(hotelId), params, null, false), options);
    }

    /**
     * Get the trial balance.
     *
     * Revenue and expenses are those of the fiscal year, and earlier ones are in {@code retained_earnings}. The balances
     * of {@code deposits} are the prepayments by their rate of VAT.
     *
     * Scope: {@code books:read} or {@code hotel:manage}.
     */
    public TrialBalance getTrialBalance(String hotelId) {
        return getTrialBalance(hotelId, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public TrialBalance getTrialBalance(String hotelId, GetTrialBalanceParams params) {
        return getTrialBalance(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public TrialBalance getTrialBalance(String hotelId, GetTrialBalanceParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/trial-balance", List.of(hotelId), params, null, false), options, TrialBalance.class);
    }

    /**
     * List the adjustments by staff.
     *
     * Discounts, agreed prices, voids, write-offs, reversals, refunds, moved credit and payouts with their authors,
     * by date, for at most 732 days.
     *
     * Scope: {@code books:read} or {@code hotel:manage}.
     */
    public AdjustmentPage listAdjustments(String hotelId, ListAdjustmentsParams params) {
        return listAdjustments(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public AdjustmentPage listAdjustments(String hotelId, ListAdjustmentsParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/adjustments", List.of(hotelId), params, null, false), options, AdjustmentPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Adjustment> listAdjustmentsAll(String hotelId, ListAdjustmentsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/adjustments", List.of(hotelId), params, null, false),
                Adjustment.class, false);
    }

    /**
     * List the entries of the journal.
     *
     * Those of the closed days of a period, by date. They never change.
     *
     * Scope: {@code books:read} or {@code hotel:manage}.
     */
    public JournalEntryPage listJournalEntries(String hotelId, ListJournalEntriesParams params) {
        return listJournalEntries(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public JournalEntryPage listJournalEntries(String hotelId, ListJournalEntriesParams params, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/hotels/{hotel_id}/journal", List.of(hotelId), params, null, false), options, JournalEntryPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<JournalEntry> listJournalEntriesAll(String hotelId, ListJournalEntriesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/hotels/{hotel_id}/journal", List.of(hotelId), params, null, false),
                JournalEntry.class, false);
    }

    /**
     * List the balances of a ledger.
     *
     * A ledger divides the account of the same name by reservation, company or portal. Balances of 0 are left out.
     *
     * Scope: {@code books:read} or {@code hotel:manage}.
     */
    public LedgerBalancePage listLedgerBalances(String hotelId, String ledger) {
        return listLedgerBalances(hotelId, ledger, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public LedgerBalancePage listLedgerBalances(String hotelId, String ledger, ListLedgerBalancesParams params) {
        return listLedgerBalances(hotelId, ledger, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public LedgerBalancePage listLedgerBalances(String hotelId, String ledger, ListLedgerBalancesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/ledgers/{ledger}", List.of(hotelId, ledger), params, null, false),
                options, LedgerBalancePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<LedgerBalance> listLedgerBalancesAll(String hotelId, String ledger, ListLedgerBalancesParams params) {
        return new Listing<>(transport,
                new Call("GET", "/v1/hotels/{hotel_id}/ledgers/{ledger}", List.of(hotelId, ledger), params, null, false),
                LedgerBalance.class, false);
    }
}
