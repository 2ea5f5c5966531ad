// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A discount on rooms for guests who know its code. It has either {@code percent} or {@code amount}.
 */
public final class Promotion {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("book_until") private LocalDate bookUntil;

    @JsonProperty("code") private String code;

    @JsonProperty("max_uses") private Integer maxUses;

    @JsonProperty("min_stay") private Integer minStay;

    @JsonProperty("percent") private Double percent;

    @JsonProperty("valid_from") private LocalDate validFrom;

    @JsonProperty("valid_until") private LocalDate validUntil;

    @JsonProperty("weekdays") private List<Weekday> weekdays;

    /**
     * The discount for each room and night, in minor units.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Promotion amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The last day on which the code can be used, local to the hotel.
     */
    public LocalDate bookUntil() {
        return bookUntil;
    }

    /** Sets {@link #bookUntil()}. */
    public Promotion bookUntil(LocalDate bookUntil) {
        this.bookUntil = bookUntil;
        return this;
    }

    /**
     * Letters, digits, {@code -} and {@code _}. Case does not matter.
     */
    public String code() {
        return code;
    }

    /** Sets {@link #code()}. */
    public Promotion code(String code) {
        this.code = code;
        return this;
    }

    /**
     * The most reservations that can have the code. Holds count, and those that are cancelled or expire give their
     * use back.
     */
    public Integer maxUses() {
        return maxUses;
    }

    /** Sets {@link #maxUses()}. */
    public Promotion maxUses(int maxUses) {
        this.maxUses = maxUses;
        return this;
    }

    /**
     * The fewest nights of the stay.
     */
    public Integer minStay() {
        return minStay;
    }

    /** Sets {@link #minStay()}. */
    public Promotion minStay(int minStay) {
        this.minStay = minStay;
        return this;
    }

    /**
     * The discount in percent.
     */
    public Double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public Promotion percent(double percent) {
        this.percent = percent;
        return this;
    }

    /**
     * The first day or night.
     */
    public LocalDate validFrom() {
        return validFrom;
    }

    /** Sets {@link #validFrom()}. */
    public Promotion validFrom(LocalDate validFrom) {
        this.validFrom = validFrom;
        return this;
    }

    /**
     * The last day or night.
     */
    public LocalDate validUntil() {
        return validUntil;
    }

    /** Sets {@link #validUntil()}. */
    public Promotion validUntil(LocalDate validUntil) {
        this.validUntil = validUntil;
        return this;
    }

    /**
     * Only these days of the week, or the nights that begin on them. Absent: all.
     */
    public List<Weekday> weekdays() {
        return weekdays;
    }

    /** Sets {@link #weekdays()}. */
    public Promotion weekdays(List<Weekday> weekdays) {
        this.weekdays = weekdays;
        return this;
    }
}
