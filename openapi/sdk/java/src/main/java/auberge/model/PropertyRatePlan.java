// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * A rate plan.
 */
public final class PropertyRatePlan {
    @JsonProperty("active") private boolean active;

    @JsonProperty("adult_amounts") private Map<String, Long> adultAmounts;

    @JsonProperty("amount") private long amount;

    @JsonProperty("cancellation") private CancellationRule cancellation;

    @JsonProperty("child_amounts") private List<ChildAmount> childAmounts;

    @JsonProperty("derived_from") private Derivation derivedFrom;

    @JsonProperty("excludes_promotions") private Boolean excludesPromotions;

    @JsonProperty("id") private String id;

    @JsonProperty("max_advance_days") private Integer maxAdvanceDays;

    @JsonProperty("meal_amount") private Long mealAmount;

    @JsonProperty("meal_plan") private MealPlan mealPlan;

    @JsonProperty("min_advance_days") private Integer minAdvanceDays;

    @JsonProperty("name") private String name;

    @JsonProperty("payment") private PaymentRule payment;

    @JsonProperty("reference") private String reference;

    @JsonProperty("restrictions") private List<StayRestriction> restrictions;

    @JsonProperty("seasonal_amounts") private List<SeasonalAmount> seasonalAmounts;

    @JsonProperty("stay_discounts") private List<StayDiscount> stayDiscounts;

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
     * The price of a room for a night by the number of adults, in minor units: `{"1": 8000, "3": 13000}{@code . Other
     * numbers pay }amount`, but never less than fewer adults.
     */
    public Map<String, Long> adultAmounts() {
        return adultAmounts;
    }

    /** Sets {@link #adultAmounts()}. */
    public PropertyRatePlan adultAmounts(Map<String, Long> adultAmounts) {
        this.adultAmounts = adultAmounts;
        return this;
    }

    /**
     * The price of a room for a night, in minor units. That of a derived rate plan follows from its base.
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
     * The prices of children, the youngest first. Older children pay as adults. Children under 2 are free unless one
     * applies.
     */
    public List<ChildAmount> childAmounts() {
        return childAmounts;
    }

    /** Sets {@link #childAmounts()}. */
    public PropertyRatePlan childAmounts(List<ChildAmount> childAmounts) {
        this.childAmounts = childAmounts;
        return this;
    }

    /**
     * Another rate plan from which this one takes all its prices, in place of {@code amount} and the three members above.
     */
    public Derivation derivedFrom() {
        return derivedFrom;
    }

    /** Sets {@link #derivedFrom()}. */
    public PropertyRatePlan derivedFrom(Derivation derivedFrom) {
        this.derivedFrom = derivedFrom;
        return this;
    }

    /**
     * Whether promotion codes do not lower its prices. Absent: they do.
     */
    public Boolean excludesPromotions() {
        return excludesPromotions;
    }

    /** Sets {@link #excludesPromotions()}. */
    public PropertyRatePlan excludesPromotions(boolean excludesPromotions) {
        this.excludesPromotions = excludesPromotions;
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
     * It is sold from so many days before arrival on.
     */
    public Integer maxAdvanceDays() {
        return maxAdvanceDays;
    }

    /** Sets {@link #maxAdvanceDays()}. */
    public PropertyRatePlan maxAdvanceDays(int maxAdvanceDays) {
        this.maxAdvanceDays = maxAdvanceDays;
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
     * It is sold until so many days before arrival.
     */
    public Integer minAdvanceDays() {
        return minAdvanceDays;
    }

    /** Sets {@link #minAdvanceDays()}. */
    public PropertyRatePlan minAdvanceDays(int minAdvanceDays) {
        this.minAdvanceDays = minAdvanceDays;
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
     * The payment terms.
     */
    public PaymentRule payment() {
        return payment;
    }

    /** Sets {@link #payment()}. */
    public PropertyRatePlan payment(PaymentRule payment) {
        this.payment = payment;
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

    /**
     * All of them apply, in addition to those of the calendar.
     */
    public List<StayRestriction> restrictions() {
        return restrictions;
    }

    /** Sets {@link #restrictions()}. */
    public PropertyRatePlan restrictions(List<StayRestriction> restrictions) {
        this.restrictions = restrictions;
        return this;
    }

    /**
     * Prices for seasons and weekdays. The last one that contains a night applies.
     */
    public List<SeasonalAmount> seasonalAmounts() {
        return seasonalAmounts;
    }

    /** Sets {@link #seasonalAmounts()}. */
    public PropertyRatePlan seasonalAmounts(List<SeasonalAmount> seasonalAmounts) {
        this.seasonalAmounts = seasonalAmounts;
        return this;
    }

    /**
     * Discounts for the length of the stay. That of the longest minimum which a stay reaches applies.
     */
    public List<StayDiscount> stayDiscounts() {
        return stayDiscounts;
    }

    /** Sets {@link #stayDiscounts()}. */
    public PropertyRatePlan stayDiscounts(List<StayDiscount> stayDiscounts) {
        this.stayDiscounts = stayDiscounts;
        return this;
    }
}
