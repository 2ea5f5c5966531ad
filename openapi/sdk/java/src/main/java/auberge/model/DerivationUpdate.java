// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class DerivationUpdate {
    @JsonProperty("amount") private Optional<Long> amount;

    @JsonProperty("amount_per_person") private Optional<Long> amountPerPerson;

    @JsonProperty("percent") private Optional<Double> percent;

    @JsonProperty("rate_plan_name") private String ratePlanName;

    /**
     * Signed minor units for each room and night.
     */
    public DerivationUpdate amount(Long amount) {
        this.amount = Optional.ofNullable(amount);
        return this;
    }

    /**
     * Signed minor units for each night and each guest aged 2 and over.
     */
    public DerivationUpdate amountPerPerson(Long amountPerPerson) {
        this.amountPerPerson = Optional.ofNullable(amountPerPerson);
        return this;
    }

    /**
     * {@code -10} for 10 % less.
     */
    public DerivationUpdate percent(Double percent) {
        this.percent = Optional.ofNullable(percent);
        return this;
    }

    /**
     * The name of a rate plan of the same room type, or its reference. It may be off sale.
     */
    public DerivationUpdate ratePlanName(String ratePlanName) {
        this.ratePlanName = ratePlanName;
        return this;
    }
}
