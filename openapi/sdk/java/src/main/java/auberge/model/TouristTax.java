// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A tax with an amount for each person and night.
 */
public final class TouristTax {
    @JsonProperty("amount") private long amount;

    @JsonProperty("due") private TouristTaxDue due;

    @JsonProperty("exempt_below_age") private Integer exemptBelowAge;

    @JsonProperty("id") private String id;

    @JsonProperty("max_nights") private Integer maxNights;

    @JsonProperty("name") private String name;

    @JsonProperty("valid_from") private LocalDate validFrom;

    @JsonProperty("valid_until") private LocalDate validUntil;

    /**
     * For one person and night, in minor units of the hotel's currency.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public TouristTax amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * When it is paid.
     */
    public TouristTaxDue due() {
        return due;
    }

    /** Sets {@link #due()}. */
    public TouristTax due(TouristTaxDue due) {
        this.due = due;
        return this;
    }

    /**
     * Children below this age are exempt.
     */
    public Integer exemptBelowAge() {
        return exemptBelowAge;
    }

    /** Sets {@link #exemptBelowAge()}. */
    public TouristTax exemptBelowAge(int exemptBelowAge) {
        this.exemptBelowAge = exemptBelowAge;
        return this;
    }

    /**
     * Unique among the hotel's taxes, and part of the name of its account in the journal. Send it again with a new
     * name. Absent: that of the stored tax with the same name or amount, or else one that is made of the name.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public TouristTax id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The tax is due for this number of nights of a stay at most.
     */
    public Integer maxNights() {
        return maxNights;
    }

    /** Sets {@link #maxNights()}. */
    public TouristTax maxNights(int maxNights) {
        this.maxNights = maxNights;
        return this;
    }

    /**
     * The name, as shown to guests. Taxes of the same name must be for different nights.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public TouristTax name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The first night for which it is due.
     */
    public LocalDate validFrom() {
        return validFrom;
    }

    /** Sets {@link #validFrom()}. */
    public TouristTax validFrom(LocalDate validFrom) {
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
    public TouristTax validUntil(LocalDate validUntil) {
        this.validUntil = validUntil;
        return this;
    }
}
