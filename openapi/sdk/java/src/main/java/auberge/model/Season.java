// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A period of a season, for which rate plans can have prices.
 */
public final class Season {
    @JsonProperty("name") private String name;

    @JsonProperty("valid_from") private LocalDate validFrom;

    @JsonProperty("valid_until") private LocalDate validUntil;

    @JsonProperty("weekdays") private List<Weekday> weekdays;

    /**
     * Guests do not see it.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public Season name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The first day or night.
     */
    public LocalDate validFrom() {
        return validFrom;
    }

    /** Sets {@link #validFrom()}. */
    public Season validFrom(LocalDate validFrom) {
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
    public Season validUntil(LocalDate validUntil) {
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
    public Season weekdays(List<Weekday> weekdays) {
        this.weekdays = weekdays;
        return this;
    }
}
