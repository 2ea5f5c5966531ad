// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The difference of a rate plan's prices from those of another one. It has exactly one of {@code percent}, {@code amount}
 * and {@code amount_per_person}.
 */
public final class Derivation {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("amount_per_person") private Long amountPerPerson;

    @JsonProperty("percent") private Double percent;

    @JsonProperty("rate_plan_name") private String ratePlanName;

    /**
     * Signed minor units for each room and night.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Derivation amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Signed minor units for each night and each guest aged 2 and over.
     */
    public Long amountPerPerson() {
        return amountPerPerson;
    }

    /** Sets {@link #amountPerPerson()}. */
    public Derivation amountPerPerson(long amountPerPerson) {
        this.amountPerPerson = amountPerPerson;
        return this;
    }

    /**
     * {@code -10} for 10 % less.
     */
    public Double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public Derivation percent(double percent) {
        this.percent = percent;
        return this;
    }

    /**
     * The name of a rate plan of the same room type, or its reference. It may be off sale.
     */
    public String ratePlanName() {
        return ratePlanName;
    }

    /** Sets {@link #ratePlanName()}. */
    public Derivation ratePlanName(String ratePlanName) {
        this.ratePlanName = ratePlanName;
        return this;
    }
}
