// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A rate plan to create, or to update by its reference, else by its name.
 */
public final class PropertyRatePlanCreate {
    @JsonProperty("active") private Boolean active;

    @JsonProperty("amount") private long amount;

    @JsonProperty("cancellation") private CancellationRule cancellation;

    @JsonProperty("meal_amount") private Long mealAmount;

    @JsonProperty("meal_plan") private MealPlan mealPlan;

    @JsonProperty("name") private String name;

    @JsonProperty("reference") private String reference;

    /**
     * Whether it is on sale.
     */
    public Boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public PropertyRatePlanCreate active(boolean active) {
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
    public PropertyRatePlanCreate amount(long amount) {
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
    public PropertyRatePlanCreate cancellation(CancellationRule cancellation) {
        this.cancellation = cancellation;
        return this;
    }

    /**
     * The part of a night's price that is for the meals of each guest, in minor units. Only taxes depend on it.
     * Absent: 0.
     */
    public Long mealAmount() {
        return mealAmount;
    }

    /** Sets {@link #mealAmount()}. */
    public PropertyRatePlanCreate mealAmount(long mealAmount) {
        this.mealAmount = mealAmount;
        return this;
    }

    /**
     * The meals in the price. If it is absent, the stored value is kept.
     */
    public MealPlan mealPlan() {
        return mealPlan;
    }

    /** Sets {@link #mealPlan()}. */
    public PropertyRatePlanCreate mealPlan(MealPlan mealPlan) {
        this.mealPlan = mealPlan;
        return this;
    }

    /**
     * The name that guests see; unique within the room type.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public PropertyRatePlanCreate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Your own reference, unique within the room type. With it, the rate plan can be renamed.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public PropertyRatePlanCreate reference(String reference) {
        this.reference = reference;
        return this;
    }
}
