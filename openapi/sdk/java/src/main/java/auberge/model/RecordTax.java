// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A tax in a charge of an export.
 */
public final class RecordTax {
    @JsonProperty("amount") private long amount;

    @JsonProperty("included") private boolean included;

    @JsonProperty("name") private String name;

    @JsonProperty("percent") private Double percent;

    @JsonProperty("taxable_amount") private long taxableAmount;

    /**
     * The tax.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public RecordTax amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Whether prices include it.
     */
    public boolean included() {
        return included;
    }

    /** Sets {@link #included()}. */
    public RecordTax included(boolean included) {
        this.included = included;
        return this;
    }

    /**
     * Its name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public RecordTax name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The rate; absent for an amount for each person.
     */
    public Double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public RecordTax percent(double percent) {
        this.percent = percent;
        return this;
    }

    /**
     * The amount on which it is due.
     */
    public long taxableAmount() {
        return taxableAmount;
    }

    /** Sets {@link #taxableAmount()}. */
    public RecordTax taxableAmount(long taxableAmount) {
        this.taxableAmount = taxableAmount;
        return this;
    }
}
