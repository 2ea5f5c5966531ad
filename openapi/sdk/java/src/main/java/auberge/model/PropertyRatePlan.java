// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A rate plan.
 */
public final class PropertyRatePlan {
    @JsonProperty("active") private boolean active;

    @JsonProperty("amount") private long amount;

    @JsonProperty("cancellation") private CancellationRule cancellation;

    @JsonProperty("id") private String id;

    @JsonProperty("meal_amount") private Long mealAmount;

    @JsonProperty("meal_plan") private MealPlan mealPlan;

    @JsonProperty("name") private String name;

    @JsonProperty("reference") private String reference;

    /**
     * Whether it is on sale.
     */
    public boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public PropertyRatePlan active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * The price of a room for a night, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public PropertyRatePlan amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The cancellation terms.
     */
    public CancellationRule cancellation() {
        return cancellation;
    }

    /** Sets {@link #cancellation()}. */
    public PropertyRatePlan cancellation(CancellationRule cancellation) {
        this.cancellation = cancellation;
        return this;
    }

    /**
     * Its id.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public PropertyRatePlan id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The part of a night's price that is for the meals of each guest, in minor units. Absent: 0.
     */
    public Long mealAmount() {
        return mealAmount;
    }

    /** Sets {@link #mealAmount()}. */
    public PropertyRatePlan mealAmount(long mealAmount) {
        this.mealAmount = mealAmount;
        return this;
    }

    /**
     * The meals in the price, if the hotel states them.
     */
    public MealPlan mealPlan() {
        return mealPlan;
    }

    /** Sets {@link #mealPlan()}. */
    public PropertyRatePlan mealPlan(MealPlan mealPlan) {
        this.mealPlan = mealPlan;
        return this;
    }

    /**
     * The name that guests see.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public PropertyRatePlan name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Your own reference.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public PropertyRatePlan reference(String reference) {
        this.reference = reference;
        return this;
    }
}
