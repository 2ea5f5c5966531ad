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

    @JsonProperty("id") private String id;

    @JsonProperty("included") private Boolean included;

    @JsonProperty("kind") private TaxKind kind;

    @JsonProperty("name") private String name;

    @JsonProperty("percent") private double percent;

    @JsonProperty("valid_from") private LocalDate validFrom;

    @JsonProperty("valid_until") private LocalDate validUntil;

    /**
     * The part of the price on which it is due. Absent: {@code all}. With {@code other} it is due on no night: it is for extras
     * and posted charges.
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
     * Unique among the hotel's taxes, and part of the name of its account in the journal. Send it again with a new
     * name or rate. Absent: that of the stored tax with the same name or rate, or else one that is made of the name.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public TaxRule id(String id) {
        this.id = id;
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
     * Its kind. Absent: {@code vat}. Each part of a night has at most one VAT.
     */
    public TaxKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public TaxRule kind(TaxKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The name that guests see. Taxes of the same name must be for different nights, or for different parts of the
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
     * The first night or day for which it is due.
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
     * The last night or day for which it is due. Extras and articles then have the tax of the same name that begins
     * on the next day.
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
