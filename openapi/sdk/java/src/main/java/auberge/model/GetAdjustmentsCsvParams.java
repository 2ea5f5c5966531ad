// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetAdjustmentsCsvParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("by") private String by;

    /**
     * The first day
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public GetAdjustmentsCsvParams from(LocalDate from) {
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
    public GetAdjustmentsCsvParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * Only those of this user or client
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public GetAdjustmentsCsvParams by(String by) {
        this.by = by;
        return this;
    }
}
