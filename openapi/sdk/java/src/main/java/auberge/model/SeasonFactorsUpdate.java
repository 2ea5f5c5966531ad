// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Changes. Absent members are unchanged.
 */
public final class SeasonFactorsUpdate {
    @JsonProperty("month_factors") private List<Integer> monthFactors;

    @JsonProperty("weekday_factors") private List<Integer> weekdayFactors;

    /**
     * From January.
     */
    public SeasonFactorsUpdate monthFactors(List<Integer> monthFactors) {
        this.monthFactors = monthFactors;
        return this;
    }

    /**
     * From Monday.
     */
    public SeasonFactorsUpdate weekdayFactors(List<Integer> weekdayFactors) {
        this.weekdayFactors = weekdayFactors;
        return this;
    }
}
