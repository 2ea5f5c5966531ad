// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The sum of a tax at one rate. Refunds can make it negative.
 */
public final class ReportTax {
    @JsonProperty("name") private String name;

    @JsonProperty("percent") private Double percent;

    @JsonProperty("tax") private long tax;

    @JsonProperty("taxable_revenue") private long taxableRevenue;

    /**
     * The name of the tax.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public ReportTax name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The rate. Absent for a tax with an amount for each person.
     */
    public Double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public ReportTax percent(double percent) {
        this.percent = percent;
        return this;
    }

    /**
     * The tax.
     */
    public long tax() {
        return tax;
    }

    /** Sets {@link #tax()}. */
    public ReportTax tax(long tax) {
        this.tax = tax;
        return this;
    }

    /**
     * The revenue on which it is due.
     */
    public long taxableRevenue() {
        return taxableRevenue;
    }

    /** Sets {@link #taxableRevenue()}. */
    public ReportTax taxableRevenue(long taxableRevenue) {
        this.taxableRevenue = taxableRevenue;
        return this;
    }
}
