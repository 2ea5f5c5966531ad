// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Price factors in thousandths, by month and by weekday. The price of a night is the product of both with the
 * rate plan's amount, rounded half up to a minor unit. Prices in the calendar override it.
 */
public final class SeasonFactors {
    @JsonProperty("month_factors") private List<Integer> monthFactors;

    @JsonProperty("weekday_factors") private List<Integer> weekdayFactors;

    /**
     * From January.
     */
    public List<Integer> monthFactors() {
        return monthFactors;
    }

    /** Sets {@link #monthFactors()}. */
    public SeasonFactors monthFactors(List<Integer> monthFactors) {
        this.monthFactors = monthFactors;
        return this;
    }

    /**
     * From Monday.
     */
    public List<Integer> weekdayFactors() {
        return weekdayFactors;
    }

    /** Sets {@link #weekdayFactors()}. */
    public SeasonFactors weekdayFactors(List<Integer> weekdayFactors) {
        this.weekdayFactors = weekdayFactors;
        return this;
    }
}
