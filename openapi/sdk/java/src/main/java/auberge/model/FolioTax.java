// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A tax in a line of a folio.
 */
public final class FolioTax {
    @JsonProperty("amount") private long amount;

    @JsonProperty("kind") private TaxKind kind;

    @JsonProperty("name") private String name;

    @JsonProperty("percent") private Double percent;

    @JsonProperty("taxable_amount") private Long taxableAmount;

    /**
     * In minor units, with the sign of the line.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public FolioTax amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The kind of a tax.
     */
    public TaxKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public FolioTax kind(TaxKind kind) {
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
    public FolioTax name(String name) {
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
    public FolioTax percent(double percent) {
        this.percent = percent;
        return this;
    }

    /**
     * The amount on which {@code percent} is due, in minor units.
     */
    public Long taxableAmount() {
        return taxableAmount;
    }

    /** Sets {@link #taxableAmount()}. */
    public FolioTax taxableAmount(long taxableAmount) {
        this.taxableAmount = taxableAmount;
        return this;
    }
}
