// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class HotelRatePlanUpdate {
    @JsonProperty("active") private Boolean active;

    @JsonProperty("adult_amounts") private Map<String, Long> adultAmounts;

    @JsonProperty("allow_zero_price") private Boolean allowZeroPrice;

    @JsonProperty("amount") private Optional<Long> amount;

    @JsonProperty("cancellation") private Optional<CancellationRuleUpdate> cancellation;

    @JsonProperty("cancellation_policy") private Optional<String> cancellationPolicy;

    @JsonProperty("child_amounts") private List<ChildAmount> childAmounts;

    @JsonProperty("derived_from") private Optional<DerivationUpdate> derivedFrom;

    @JsonProperty("excludes_promotions") private Boolean excludesPromotions;

    @JsonProperty("max_advance_days") private Optional<Integer> maxAdvanceDays;

    @JsonProperty("meal_amount") private Long mealAmount;

    @JsonProperty("meal_plan") private Optional<MealPlan> mealPlan;

    @JsonProperty("min_advance_days") private Integer minAdvanceDays;

    @JsonProperty("name") private String name;

    @JsonProperty("negotiated") private Boolean negotiated;

    @JsonProperty("payment") private Optional<PaymentRuleUpdate> payment;

    @JsonProperty("payment_terms_name") private Optional<String> paymentTermsName;

    @JsonProperty("reference") private Optional<String> reference;

    @JsonProperty("restrictions") private List<StayRestriction> restrictions;

    @JsonProperty("seasonal_amounts") private List<SeasonalAmount> seasonalAmounts;

    @JsonProperty("stay_discounts") private List<StayDiscount> stayDiscounts;

    /**
     * Whether it is sold.
     */
    public HotelRatePlanUpdate active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * The price of a room for a night by the number of adults, in minor units: `{"1": 8000, "3": 13000}{@code . Other
     * numbers pay }amount`, but never less than fewer adults.
     */
    public HotelRatePlanUpdate adultAmounts(Map<String, Long> adultAmounts) {
        this.adultAmounts = adultAmounts;
        return this;
    }

    /**
     * Whether a price of 0 is meant. Otherwise a rate plan on sale that gets one is refused. It is not stored.
     */
    public HotelRatePlanUpdate allowZeroPrice(boolean allowZeroPrice) {
        this.allowZeroPrice = allowZeroPrice;
        return this;
    }

    /**
     * The price of a room for a night, in minor units. Required without {@code derived_from}; with it, it follows from the
     * base.
     */
    public HotelRatePlanUpdate amount(Long amount) {
        this.amount = Optional.ofNullable(amount);
        return this;
    }

    /**
     * The cancellation terms. Required without {@code cancellation_policy}; with it, they can only repeat its terms.
     */
    public HotelRatePlanUpdate cancellation(CancellationRuleUpdate cancellation) {
        this.cancellation = Optional.ofNullable(cancellation);
        return this;
    }

    /**
     * The name of one of the hotel's {@code cancellation_policies}. The rate plan's {@code cancellation} follows it.
     */
    public HotelRatePlanUpdate cancellationPolicy(String cancellationPolicy) {
        this.cancellationPolicy = Optional.ofNullable(cancellationPolicy);
        return this;
    }

    /**
     * The prices of children, the youngest first. Older children pay as adults. Children under 2 are free unless one
     * applies.
     */
    public HotelRatePlanUpdate childAmounts(List<ChildAmount> childAmounts) {
        this.childAmounts = childAmounts;
        return this;
    }

    /**
     * Another rate plan from which this one takes all its prices, in place of {@code amount} and its adult, child and
     * seasonal prices.
     */
    public HotelRatePlanUpdate derivedFrom(DerivationUpdate derivedFrom) {
        this.derivedFrom = Optional.ofNullable(derivedFrom);
        return this;
    }

    /**
     * Whether promotion codes do not lower its prices. Absent: they do.
     */
    public HotelRatePlanUpdate excludesPromotions(boolean excludesPromotions) {
        this.excludesPromotions = excludesPromotions;
        return this;
    }

    /**
     * The most days from booking to arrival.
     */
    public HotelRatePlanUpdate maxAdvanceDays(Integer maxAdvanceDays) {
        this.maxAdvanceDays = Optional.ofNullable(maxAdvanceDays);
        return this;
    }

    /**
     * The part of a night's price that is for the meals of each guest, in minor units. Taxes and room revenue depend
     * on it.
     */
    public HotelRatePlanUpdate mealAmount(long mealAmount) {
        this.mealAmount = mealAmount;
        return this;
    }

    /**
     * The meals in the price, if the hotel states them. If a request lacks it, the stored value is kept.
     */
    public HotelRatePlanUpdate mealPlan(MealPlan mealPlan) {
        this.mealPlan = Optional.ofNullable(mealPlan);
        return this;
    }

    /**
     * The fewest days from booking to arrival.
     */
    public HotelRatePlanUpdate minAdvanceDays(int minAdvanceDays) {
        this.minAdvanceDays = minAdvanceDays;
        return this;
    }

    /**
     * The name that guests see; unique within the room type.
     */
    public HotelRatePlanUpdate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Whether only the companies and blocks that name it can book it. Absent: it is public.
     */
    public HotelRatePlanUpdate negotiated(boolean negotiated) {
        this.negotiated = negotiated;
        return this;
    }

    /**
     * The payment terms. Without them and {@code payment_terms_name}, the total is paid at once; with those, they can only
     * repeat them.
     */
    public HotelRatePlanUpdate payment(PaymentRuleUpdate payment) {
        this.payment = Optional.ofNullable(payment);
        return this;
    }

    /**
     * The name of one of the hotel's {@code payment_terms}. The rate plan's {@code payment} follows it.
     */
    public HotelRatePlanUpdate paymentTermsName(String paymentTermsName) {
        this.paymentTermsName = Optional.ofNullable(paymentTermsName);
        return this;
    }

    /**
     * Your own reference, unique within the room type. Imports find the rate plan by it, else by its name.
     */
    public HotelRatePlanUpdate reference(String reference) {
        this.reference = Optional.ofNullable(reference);
        return this;
    }

    /**
     * All of them apply, in addition to those of the calendar.
     */
    public HotelRatePlanUpdate restrictions(List<StayRestriction> restrictions) {
        this.restrictions = restrictions;
        return this;
    }

    /**
     * Prices for seasons and weekdays. Of the named seasons that contain a night, that with the shortest period
     * applies, and then that with the fewest weekdays. Without one, the last price whose own dates contain the night
     * applies.
     */
    public HotelRatePlanUpdate seasonalAmounts(List<SeasonalAmount> seasonalAmounts) {
        this.seasonalAmounts = seasonalAmounts;
        return this;
    }

    /**
     * Discounts for the length of the stay. That of the longest minimum which a stay reaches applies.
     */
    public HotelRatePlanUpdate stayDiscounts(List<StayDiscount> stayDiscounts) {
        this.stayDiscounts = stayDiscounts;
        return this;
    }
}
