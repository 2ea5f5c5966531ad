// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A rate plan: the conditions of a stay.
 */
public final class RatePlan {
    @JsonProperty("cancellation") private CancellationRule cancellation;

    @JsonProperty("id") private String id;

    @JsonProperty("meal_plan") private MealPlan mealPlan;

    @JsonProperty("name") private String name;

    @JsonProperty("payment") private PaymentRule payment;

    /**
     * The cancellation policy.
     */
    public CancellationRule cancellation() {
        return cancellation;
    }

    /** Sets {@link #cancellation()}. */
    public RatePlan cancellation(CancellationRule cancellation) {
        this.cancellation = cancellation;
        return this;
    }

    /**
     * The id.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public RatePlan id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The meals in the price. Omitted if the hotel does not state them.
     */
    public MealPlan mealPlan() {
        return mealPlan;
    }

    /** Sets {@link #mealPlan()}. */
    public RatePlan mealPlan(MealPlan mealPlan) {
        this.mealPlan = mealPlan;
        return this;
    }

    /**
     * The name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public RatePlan name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The payment terms.
     */
    public PaymentRule payment() {
        return payment;
    }

    /** Sets {@link #payment()}. */
    public RatePlan payment(PaymentRule payment) {
        this.payment = payment;
        return this;
    }
}
