// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetCashDayParams {
    @JsonProperty("date") private LocalDate date;

    /**
     * The business date; by default the present one
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public GetCashDayParams date(LocalDate date) {
        this.date = date;
        return this;
    }
}
