// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetRegisterCsvParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    /**
     * The first date of arrival
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public GetRegisterCsvParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last date of arrival, included
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public GetRegisterCsvParams to(LocalDate to) {
        this.to = to;
        return this;
    }
}
