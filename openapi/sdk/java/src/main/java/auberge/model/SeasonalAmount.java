// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The price of some nights, in place of the rate plan's {@code amount} and the room type's {@code season}.
 */
public final class SeasonalAmount {
    @JsonProperty("amount") private long amount;

    @JsonProperty("valid_from") private LocalDate validFrom;

    @JsonProperty("valid_until") private LocalDate validUntil;

    @JsonProperty("weekdays") private List<Weekday> weekdays;

    /**
     * The price of a room for a night, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public SeasonalAmount amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The first night.
     */
    public LocalDate validFrom() {
        return validFrom;
    }

    /** Sets {@link #validFrom()}. */
    public SeasonalAmount validFrom(LocalDate validFrom) {
        this.validFrom = validFrom;
        return this;
    }

    /**
     * The last night.
     */
    public LocalDate validUntil() {
        return validUntil;
    }

    /** Sets {@link #validUntil()}. */
    public SeasonalAmount validUntil(LocalDate validUntil) {
        this.validUntil = validUntil;
        return this;
    }

    /**
     * Only the nights that begin on these days. Absent: all.
     */
    public List<Weekday> weekdays() {
        return weekdays;
    }

    /** Sets {@link #weekdays()}. */
    public SeasonalAmount weekdays(List<Weekday> weekdays) {
        this.weekdays = weekdays;
        return this;
    }
}
