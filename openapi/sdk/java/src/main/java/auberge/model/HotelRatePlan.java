// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/**
 * A rate plan. In a request, it updates the one with its reference, else with its name.
 */
public final class HotelRatePlan {
    @JsonProperty("active") private boolean active;

    @JsonProperty("adult_amounts") private Map<String, Long> adultAmounts;

    @JsonProperty("allow_zero_price") private Boolean allowZeroPrice;

    @JsonProperty("amount") private long amount;

    @JsonProperty("cancellation") private CancellationRule cancellation;

    @JsonProperty("cancellation_policy") private String cancellationPolicy;

    @JsonProperty("child_amounts") private List<ChildAmount> childAmounts;

    @JsonProperty("derived_from") private Derivation derivedFrom;

    @JsonProperty("excludes_promotions") private Boolean excludesPromotions;

    @JsonProperty("id") private String id;

    @JsonProperty("max_advance_days") private Integer maxAdvanceDays;

    @JsonProperty("meal_amount") private Long mealAmount;

    @JsonProperty("meal_plan") private MealPlan mealPlan;

    @JsonProperty("min_advance_days") private Integer minAdvanceDays;

    @JsonProperty("name") private String name;

    @JsonProperty("negotiated") private Boolean negotiated;

    @JsonProperty("payment") private PaymentRule payment;

    @JsonProperty("payment_terms_name") private String paymentTermsName;

    @JsonProperty("reference") private String reference;

    @JsonProperty("restrictions") private List<StayRestriction> restrictions;

    @JsonProperty("seasonal_amounts") private List<SeasonalAmount> seasonalAmounts;

    @JsonProperty("stay_discounts") private List<StayDiscount> stayDiscounts;

    /**
     * Whether it is sold.
     */
    public boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public HotelRatePlan active(boolean active) {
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
    public HotelRatePlan adultAmounts(Map<String, Long> adultAmounts) {
        this.adultAmounts = adultAmounts;
        return this;
    }

    /**
     * Whether a price of 0 is meant. Otherwise a rate plan on sale that gets one is refused. It is not stored.
     */
    public Boolean allowZeroPrice() {
        return allowZeroPrice;
    }

    /** Sets {@link #allowZeroPrice()}. */
    public HotelRatePlan allowZeroPrice(boolean allowZeroPrice) {
        this.allowZeroPrice = allowZeroPrice;
        return this;
    }

    /**
     * The price of a room for a night, in minor units. Required without {@code derived_from}; with it, it follows from the
     * base.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public HotelRatePlan amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The cancellation terms. Required without {@code cancellation_policy}; with it, they can only repeat its terms.
     */
    public CancellationRule cancellation() {
        return cancellation;
    }

    /** Sets {@link #cancellation()}. */
    public HotelRatePlan cancellation(CancellationRule cancellation) {
        this.cancellation = cancellation;
        return this;
    }

    /**
     * The name of one of the hotel's {@code cancellation_policies}. The rate plan's {@code cancellation} follows it.
     */
    public String cancellationPolicy() {
        return cancellationPolicy;
    }

    /** Sets {@link #cancellationPolicy()}. */
    public HotelRatePlan cancellationPolicy(String cancellationPolicy) {
        this.cancellationPolicy = cancellationPolicy;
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
    public HotelRatePlan childAmounts(List<ChildAmount> childAmounts) {
        this.childAmounts = childAmounts;
        return this;
    }

    /**
     * Another rate plan from which this one takes all its prices, in place of {@code amount} and its adult, child and
     * seasonal prices.
     */
    public Derivation derivedFrom() {
        return derivedFrom;
    }

    /** Sets {@link #derivedFrom()}. */
    public HotelRatePlan derivedFrom(Derivation derivedFrom) {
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
    public HotelRatePlan excludesPromotions(boolean excludesPromotions) {
        this.excludesPromotions = excludesPromotions;
        return this;
    }

    /**
     * Its id. It is derived at creation from the reference or the name, and does not change with them.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public HotelRatePlan id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The most days from booking to arrival.
     */
    public Integer maxAdvanceDays() {
        return maxAdvanceDays;
    }

    /** Sets {@link #maxAdvanceDays()}. */
    public HotelRatePlan maxAdvanceDays(int maxAdvanceDays) {
        this.maxAdvanceDays = maxAdvanceDays;
        return this;
    }

    /**
     * The part of a night's price that is for the meals of each guest, in minor units. Taxes and room revenue depend
     * on it.
     */
    public Long mealAmount() {
        return mealAmount;
    }

    /** Sets {@link #mealAmount()}. */
    public HotelRatePlan mealAmount(long mealAmount) {
        this.mealAmount = mealAmount;
        return this;
    }

    /**
     * The meals in the price, if the hotel states them. If a request lacks it, the stored value is kept.
     */
    public MealPlan mealPlan() {
        return mealPlan;
    }

    /** Sets {@link #mealPlan()}. */
    public HotelRatePlan mealPlan(MealPlan mealPlan) {
        this.mealPlan = mealPlan;
        return this;
    }

    /**
     * The fewest days from booking to arrival.
     */
    public Integer minAdvanceDays() {
        return minAdvanceDays;
    }

    /** Sets {@link #minAdvanceDays()}. */
    public HotelRatePlan minAdvanceDays(int minAdvanceDays) {
        this.minAdvanceDays = minAdvanceDays;
        return this;
    }

    /**
     * The name that guests see; unique within the room type.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public HotelRatePlan name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Whether only the companies and blocks that name it can book it. Absent: it is public.
     */
    public Boolean negotiated() {
        return negotiated;
    }

    /** Sets {@link #negotiated()}. */
    public HotelRatePlan negotiated(boolean negotiated) {
        this.negotiated = negotiated;
        return this;
    }

    /**
     * The payment terms. Without them and {@code payment_terms_name}, the total is paid at once; with those, they can only
     * repeat them.
     */
    public PaymentRule payment() {
        return payment;
    }

    /** Sets {@link #payment()}. */
    public HotelRatePlan payment(PaymentRule payment) {
        this.payment = payment;
        return this;
    }

    /**
     * The name of one of the hotel's {@code payment_terms}. The rate plan's {@code payment} follows it.
     */
    public String paymentTermsName() {
        return paymentTermsName;
    }

    /** Sets {@link #paymentTermsName()}. */
    public HotelRatePlan paymentTermsName(String paymentTermsName) {
        this.paymentTermsName = paymentTermsName;
        return this;
    }

    /**
     * Your own reference, unique within the room type. Imports find the rate plan by it, else by its name.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public HotelRatePlan reference(String reference) {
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
    public HotelRatePlan restrictions(List<StayRestriction> restrictions) {
        this.restrictions = restrictions;
        return this;
    }

    /**
     * Prices for seasons and weekdays. Of the named seasons that contain a night, that with the shortest period
     * applies, and then that with the fewest weekdays. Without one, the last price whose own dates contain the night
     * applies.
     */
    public List<SeasonalAmount> seasonalAmounts() {
        return seasonalAmounts;
    }

    /** Sets {@link #seasonalAmounts()}. */
    public HotelRatePlan seasonalAmounts(List<SeasonalAmount> seasonalAmounts) {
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
    public HotelRatePlan stayDiscounts(List<StayDiscount> stayDiscounts) {
        this.stayDiscounts = stayDiscounts;
        return this;
    }
}
