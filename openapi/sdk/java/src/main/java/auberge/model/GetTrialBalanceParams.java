// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetTrialBalanceParams {
    @JsonProperty("date") private LocalDate date;

    /**
     * The day at whose end the balances are taken; by default the open day so far
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public GetTrialBalanceParams date(LocalDate date) {
        this.date = date;
        return this;
    }
}
