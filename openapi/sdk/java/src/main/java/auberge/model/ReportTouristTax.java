// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The sum of a tourist tax. Its nights are those of persons. Corrections of closed days can make any figure
 * negative.
 */
public final class ReportTouristTax {
    @JsonProperty("amount") private long amount;

    @JsonProperty("exempt_nights") private long exemptNights;

    @JsonProperty("name") private String name;

    @JsonProperty("taxable_amount") private long taxableAmount;

    @JsonProperty("taxable_nights") private long taxableNights;

    @JsonProperty("waived_nights") private long waivedNights;

    /**
     * The tax, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ReportTouristTax amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * All other nights: of children, beyond the most that are taxed, and those that are waived.
     */
    public long exemptNights() {
        return exemptNights;
    }

    /** Sets {@link #exemptNights()}. */
    public ReportTouristTax exemptNights(long exemptNights) {
        this.exemptNights = exemptNights;
        return this;
    }

    /**
     * The name that most of its charges have.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public ReportTouristTax name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The amount on which it is due, in minor units. 0 unless it is a percentage.
     */
    public long taxableAmount() {
        return taxableAmount;
    }

    /** Sets {@link #taxableAmount()}. */
    public ReportTouristTax taxableAmount(long taxableAmount) {
        this.taxableAmount = taxableAmount;
        return this;
    }

    /**
     * The nights for which it is owed.
     */
    public long taxableNights() {
        return taxableNights;
    }

    /** Sets {@link #taxableNights()}. */
    public ReportTouristTax taxableNights(long taxableNights) {
        this.taxableNights = taxableNights;
        return this;
    }

    /**
     * The exempt nights for which staff has waived it.
     */
    public long waivedNights() {
        return waivedNights;
    }

    /** Sets {@link #waivedNights()}. */
    public ReportTouristTax waivedNights(long waivedNights) {
        this.waivedNights = waivedNights;
        return this;
    }
}
