// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An article or an extra with {@code extra_id}, or else a line with {@code description}, {@code unit_amount} and {@code tax_percent}.
 */
public final class SaleLineCreate {
    @JsonProperty("description") private String description;

    @JsonProperty("extra_id") private String extraId;

    @JsonProperty("quantity") private Integer quantity;

    @JsonProperty("tax_percent") private Double taxPercent;

    @JsonProperty("unit_amount") private Long unitAmount;

    /**
     * The text on the receipt. An erasure keeps it, so it must not name a guest.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public SaleLineCreate description(String description) {
        this.description = description;
        return this;
    }

    /**
     * One of the hotel's articles or extras, at its present price and with its tax.
     */
    public String extraId() {
        return extraId;
    }

    /** Sets {@link #extraId()}. */
    public SaleLineCreate extraId(String extraId) {
        this.extraId = extraId;
        return this;
    }

    /**
     * How many; 1 by default.
     */
    public Integer quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public SaleLineCreate quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * The rate of the tax in {@code unit_amount}: 0, or that of a VAT or sales tax in the hotel's {@code taxes}.
     */
    public Double taxPercent() {
        return taxPercent;
    }

    /** Sets {@link #taxPercent()}. */
    public SaleLineCreate taxPercent(double taxPercent) {
        this.taxPercent = taxPercent;
        return this;
    }

    /**
     * The price of one with its tax, in minor units. With {@code extra_id}, only for an article that is a {@code liability}.
     */
    public Long unitAmount() {
        return unitAmount;
    }

    /** Sets {@link #unitAmount()}. */
    public SaleLineCreate unitAmount(long unitAmount) {
        this.unitAmount = unitAmount;
        return this;
    }
}
