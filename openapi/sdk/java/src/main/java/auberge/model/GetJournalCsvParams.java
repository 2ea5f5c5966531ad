// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetJournalCsvParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    /**
     * The first day
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public GetJournalCsvParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last day, included
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public GetJournalCsvParams to(LocalDate to) {
        this.to = to;
        return this;
    }
}
