// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetSummaryReportCsvParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("table") private ReportTable table;

    /**
     * The first night
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public GetSummaryReportCsvParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last night, included
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public GetSummaryReportCsvParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * The table. The default is {@code overview}
     */
    public ReportTable table() {
        return table;
    }

    /** Sets {@link #table()}. */
    public GetSummaryReportCsvParams table(ReportTable table) {
        this.table = table;
        return this;
    }
}
