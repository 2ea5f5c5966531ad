// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * A price of a rate plan.
 */
public final class NightPriceUpdate {
    @JsonProperty("amount") private Optional<Long> amount;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    /**
     * The price of a room for a night, in minor units; null: the seasonal price again; absent: unchanged.
     */
    public NightPriceUpdate amount(Long amount) {
        this.amount = Optional.ofNullable(amount);
        return this;
    }

    /**
     * The rate plan.
     */
    public NightPriceUpdate ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }
}
