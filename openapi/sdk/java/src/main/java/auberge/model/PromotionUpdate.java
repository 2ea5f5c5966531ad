// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class PromotionUpdate {
    @JsonProperty("amount") private Optional<Long> amount;

    @JsonProperty("book_until") private Optional<LocalDate> bookUntil;

    @JsonProperty("code") private String code;

    @JsonProperty("max_uses") private Optional<Integer> maxUses;

    @JsonProperty("min_stay") private Optional<Integer> minStay;

    @JsonProperty("percent") private Optional<Double> percent;

    @JsonProperty("valid_from") private Optional<LocalDate> validFrom;

    @JsonProperty("valid_until") private Optional<LocalDate> validUntil;

    @JsonProperty("weekdays") private List<Weekday> weekdays;

    /**
     * The discount for each room and night, in minor units.
     */
    public PromotionUpdate amount(Long amount) {
        this.amount = Optional.ofNullable(amount);
        return this;
    }

    /**
     * The last day on which the code can be used, local to the hotel.
     */
    public PromotionUpdate bookUntil(LocalDate bookUntil) {
        this.bookUntil = Optional.ofNullable(bookUntil);
        return this;
    }

    /**
     * Letters, digits, {@code -} and {@code _}. Case does not matter.
     */
    public PromotionUpdate code(String code) {
        this.code = code;
        return this;
    }

    /**
     * The most reservations that can have the code. Holds count, and those that are cancelled or expire give their
     * use back.
     */
    public PromotionUpdate maxUses(Integer maxUses) {
        this.maxUses = Optional.ofNullable(maxUses);
        return this;
    }

    /**
     * The fewest nights of the stay.
     */
    public PromotionUpdate minStay(Integer minStay) {
        this.minStay = Optional.ofNullable(minStay);
        return this;
    }

    /**
     * The discount in percent.
     */
    public PromotionUpdate percent(Double percent) {
        this.percent = Optional.ofNullable(percent);
        return this;
    }

    /**
     * The first day or night.
     */
    public PromotionUpdate validFrom(LocalDate validFrom) {
        this.validFrom = Optional.ofNullable(validFrom);
        return this;
    }

    /**
     * The last day or night.
     */
    public PromotionUpdate validUntil(LocalDate validUntil) {
        this.validUntil = Optional.ofNullable(validUntil);
        return this;
    }

    /**
     * Only these days of the week, or the nights that begin on them. Absent: all.
     */
    public PromotionUpdate weekdays(List<Weekday> weekdays) {
        this.weekdays = weekdays;
        return this;
    }
}
