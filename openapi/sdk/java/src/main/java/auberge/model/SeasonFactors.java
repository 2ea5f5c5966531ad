// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Price factors in thousandths, by month and by weekday. The price of a night is the product of both with the
 * rate plan's amount, rounded half up to a minor unit. Prices in the calendar override it.
 */
public final class SeasonFactors {
    @JsonProperty("months") private List<Integer> months;

    @JsonProperty("weekdays") private List<Integer> weekdays;

    /**
     * From January.
     */
    public List<Integer> months() {
        return months;
    }

    /** Sets {@link #months()}. */
    public SeasonFactors months(List<Integer> months) {
        this.months = months;
        return this;
    }

    /**
     * From Monday.
     */
    public List<Integer> weekdays() {
        return weekdays;
    }

    /** Sets {@link #weekdays()}. */
    public SeasonFactors weekdays(List<Integer> weekdays) {
        this.weekdays = weekdays;
        return this;
    }
}
