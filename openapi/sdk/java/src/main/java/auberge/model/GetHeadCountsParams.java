// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetHeadCountsParams {
    @JsonProperty("date") private LocalDate date;

    /**
     * The date on which the night begins
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public GetHeadCountsParams date(LocalDate date) {
        this.date = date;
        return this;
    }
}
