// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A tax or service charge that is a percentage of the price.
 */
public final class TaxRule {
    @JsonProperty("applies_to") private PricePart appliesTo;

    @JsonProperty("base") private TaxBase base;

    @JsonProperty("included") private Boolean included;

    @JsonProperty("name") private String name;

    @JsonProperty("percent") private double percent;

    @JsonProperty("tourist_tax") private Boolean touristTax;

    @JsonProperty("valid_from") private LocalDate validFrom;

    @JsonProperty("valid_until") private LocalDate validUntil;

    /**
     * The part of the price on which it is due. Absent: {@code all}.
     */
    public PricePart appliesTo() {
        return appliesTo;
    }

    /** Sets {@link #appliesTo()}. */
    public TaxRule appliesTo(PricePart appliesTo) {
        this.appliesTo = appliesTo;
        return this;
    }

    /**
     * The amount on which it is due. Absent: {@code price}.
     */
    public TaxBase base() {
        return base;
    }

    /** Sets {@link #base()}. */
    public TaxRule base(TaxBase base) {
        this.base = base;
        return this;
    }

    /**
     * Whether prices already include it.
     */
    public Boolean included() {
        return included;
    }

    /** Sets {@link #included()}. */
    public TaxRule included(boolean included) {
        this.included = included;
        return this;
    }

    /**
     * The name on receipts. Taxes of the same name must be for different nights, or for different parts of the
     * price.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public TaxRule name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Percent, with at most four decimals.
     */
    public double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public TaxRule percent(double percent) {
        this.percent = percent;
        return this;
    }

    /**
     * Whether it is owed only for nights stayed, and so is never part of a cancellation fee. Absent: no.
     */
    public Boolean touristTax() {
        return touristTax;
    }

    /** Sets {@link #touristTax()}. */
    public TaxRule touristTax(boolean touristTax) {
        this.touristTax = touristTax;
        return this;
    }

    /**
     * The first night for which it is due.
     */
    public LocalDate validFrom() {
        return validFrom;
    }

    /** Sets {@link #validFrom()}. */
    public TaxRule validFrom(LocalDate validFrom) {
        this.validFrom = validFrom;
        return this;
    }

    /**
     * The last night for which it is due.
     */
    public LocalDate validUntil() {
        return validUntil;
    }

    /** Sets {@link #validUntil()}. */
    public TaxRule validUntil(LocalDate validUntil) {
        this.validUntil = validUntil;
        return this;
    }
}
