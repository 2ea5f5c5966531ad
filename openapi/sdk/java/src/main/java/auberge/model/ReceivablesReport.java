// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The open items of all companies of a hotel.
 */
public final class ReceivablesReport {
    @JsonProperty("ages") private OpenAmounts ages;

    @JsonProperty("companies") private List<CompanyReceivables> companies;

    @JsonProperty("date") private LocalDate date;

    /**
     * The sums of all companies.
     */
    public OpenAmounts ages() {
        return ages;
    }

    /** Sets {@link #ages()}. */
    public ReceivablesReport ages(OpenAmounts ages) {
        this.ages = ages;
        return this;
    }

    /**
     * Those with open items, the highest balance first.
     */
    public List<CompanyReceivables> companies() {
        return companies;
    }

    /** Sets {@link #companies()}. */
    public ReceivablesReport companies(List<CompanyReceivables> companies) {
        this.companies = companies;
        return this;
    }

    /**
     * The local date today.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public ReceivablesReport date(LocalDate date) {
        this.date = date;
        return this;
    }
}
