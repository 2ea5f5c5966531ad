// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The sum of a tax at one rate. Refunds can make it negative.
 */
public final class ReportTax {
    @JsonProperty("amount") private long amount;

    @JsonProperty("kind") private String kind;

    @JsonProperty("name") private String name;

    @JsonProperty("percent") private Double percent;

    @JsonProperty("taxable_amount") private long taxableAmount;

    /**
     * The tax, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ReportTax amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The kind of tax. Service charges are revenue.
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ReportTax kind(String kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The name that most of its charges have.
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
     * The rate.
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
     * The amount on which it is due, in minor units.
     */
    public long taxableAmount() {
        return taxableAmount;
    }

    /** Sets {@link #taxableAmount()}. */
    public ReportTax taxableAmount(long taxableAmount) {
        this.taxableAmount = taxableAmount;
        return this;
    }
}
