// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ReportsApi {
    private final Transport transport;

    ReportsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Get the report of a period as PDF.
     *
     * The figures of the summary report, for printing.
     *
     * Scope: {@code reports:read} or {@code books:read} or {@code hotel:manage}.
     */
    public byte[] getDocument(String hotelId, GetReportDocumentParams params) {
        return getDocument(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getDocument(String hotelId, GetReportDocumentParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/reports/summary.pdf", List.of(hotelId), params, null, false), options);
    }

    /**
     * Get occupancy and revenue by day.
     *
     * At most 732 days, past or future, on one page.
     *
     * Scope: {@code reports:read} or {@code books:read} or {@code hotel:manage}.
     */
    public PerformanceDayPage getPerformance(String hotelId, GetPerformanceReportParams params) {
        return getPerformance(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public PerformanceDayPage getPerformance(String hotelId, GetPerformanceReportParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/reports/performance", List.of(hotelId), params, null, false), options,
                PerformanceDayPage.class);
    }

    /**
     * Get occupancy and revenue by day as CSV.
     *
     * Its amounts have decimals. Its headings are names such as {@code rooms_sold}, unless {@code Accept-Language} names a
     * language.
     *
     * Scope: {@code reports:read} or {@code books:read} or {@code hotel:manage}.
     */
    public byte[] getPerformanceCsv(String hotelId, GetPerformanceReportCsvParams params) {
        return getPerformanceCsv(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getPerformanceCsv(String hotelId, GetPerformanceReportCsvParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/reports/performance.csv", List.of(hotelId), params, null, false), options);
    }

    /**
     * Get the open items of all companies.
     *
     * By the days since their invoices were due, for each company and in total.
     *
     * Scope: {@code invoices:read} or {@code billing:write} or {@code books:read} or {@code exports:read} or {@code hotel:manage}.
     */
    public ReceivablesReport getReceivables(String hotelId) {
        return getReceivables(hotelId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReceivablesReport getReceivables(String hotelId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/reports/receivables", List.of(hotelId), null, null, false), options,
                ReceivablesReport.class);
    }

    /**
     * Get the sums of a period.
     *
     * Revenue by room type and source, taxes by rate, tourist tax, payments by method and guests by country, against
     * last year. A night counts on its date. Any other line of a folio counts on the business date of its posting.
     * When a closed night changes, its rooms, guests and room revenue are corrected, and its other revenue and taxes
     * count on the day of the change.
     *
     * Scope: {@code reports:read} or {@code books:read} or {@code hotel:manage}.
     */
    public ReportSummary getSummary(String hotelId, GetSummaryReportParams params) {
        return getSummary(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReportSummary getSummary(String hotelId, GetSummaryReportParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/hotels/{hotel_id}/reports/summary", List.of(hotelId), params, null, false), options,
                ReportSummary.class);
    }

    /**
     * Get the sums of a period as CSV.
     *
     * One table of the summary report.
     *
     * Scope: {@code reports:read} or {@code books:read} or {@code hotel:manage}.
     */
    public byte[] getSummaryCsv(String hotelId, GetSummaryReportCsvParams params) {
        return getSummaryCsv(hotelId, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] getSummaryCsv(String hotelId, GetSummaryReportCsvParams params, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/hotels/{hotel_id}/reports/summary.csv", List.of(hotelId), params, null, false), options);
    }
}
