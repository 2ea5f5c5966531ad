// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The sums of a period, and of the same dates a year before.
 */
public final class ReportSummary {
    @JsonProperty("currency") private String currency;

    @JsonProperty("last_year") private ReportPeriod lastYear;

    @JsonProperty("period") private ReportPeriod period;

    /**
     * The currency of all amounts.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public ReportSummary currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The same dates a year before.
     */
    public ReportPeriod lastYear() {
        return lastYear;
    }

    /** Sets {@link #lastYear()}. */
    public ReportSummary lastYear(ReportPeriod lastYear) {
        this.lastYear = lastYear;
        return this;
    }

    /**
     * The period that was asked for.
     */
    public ReportPeriod period() {
        return period;
    }

    /** Sets {@link #period()}. */
    public ReportSummary period(ReportPeriod period) {
        this.period = period;
        return this;
    }
}
