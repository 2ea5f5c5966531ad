// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A tax or fee.
 */
public final class Tax {
    @JsonProperty("amount") private long amount;

    @JsonProperty("included") private boolean included;

    @JsonProperty("kind") private TaxKind kind;

    @JsonProperty("name") private String name;

    @JsonProperty("percent") private Double percent;

    @JsonProperty("taxable_amount") private Long taxableAmount;

    /**
     * The amount, in minor units of the currency.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Tax amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Whether the amounts of the nights include this tax.
     */
    public boolean included() {
        return included;
    }

    /** Sets {@link #included()}. */
    public Tax included(boolean included) {
        this.included = included;
        return this;
    }

    /**
     * The kind of a tax.
     */
    public TaxKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public Tax kind(TaxKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The name, as shown to guests.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public Tax name(String name) {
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
    public Tax percent(double percent) {
        this.percent = percent;
        return this;
    }

    /**
     * The amount on which {@code percent} is due, in minor units: the net price for an included tax.
     */
    public Long taxableAmount() {
        return taxableAmount;
    }

    /** Sets {@link #taxableAmount()}. */
    public Tax taxableAmount(long taxableAmount) {
        this.taxableAmount = taxableAmount;
        return this;
    }
}
