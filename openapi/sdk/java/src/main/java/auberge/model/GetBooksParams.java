// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetBooksParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    /**
     * The first of the closed days; by default 30 days before {@code to}
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public GetBooksParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last of the closed days; by default the last that is closed
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public GetBooksParams to(LocalDate to) {
        this.to = to;
        return this;
    }
}
