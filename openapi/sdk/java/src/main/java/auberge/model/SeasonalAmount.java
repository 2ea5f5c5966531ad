// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A price that replaces a rate plan's {@code amount} and the room type's season factors on some nights.
 */
public final class SeasonalAmount {
    @JsonProperty("amount") private long amount;

    @JsonProperty("season_name") private String seasonName;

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
     * The name of one of the hotel's {@code seasons}, in place of dates and weekdays.
     */
    public String seasonName() {
        return seasonName;
    }

    /** Sets {@link #seasonName()}. */
    public SeasonalAmount seasonName(String seasonName) {
        this.seasonName = seasonName;
        return this;
    }

    /**
     * The first day or night.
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
     * The last day or night.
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
     * Only these days of the week, or the nights that begin on them. Absent: all.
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
