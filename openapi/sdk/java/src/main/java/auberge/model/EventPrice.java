// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The price of a room for a night.
 */
public final class EventPrice {
    @JsonProperty("amount") private long amount;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    /**
     * The price in minor units, with included taxes only.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public EventPrice amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The rate plan.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public EventPrice ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }
}
