// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetCompanyStatementParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    /**
     * The first date
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public GetCompanyStatementParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last date, included; at most 731 days later
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public GetCompanyStatementParams to(LocalDate to) {
        this.to = to;
        return this;
    }
}
