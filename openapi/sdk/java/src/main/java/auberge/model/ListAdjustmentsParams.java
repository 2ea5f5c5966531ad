// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListAdjustmentsParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("by") private String by;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The first day
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ListAdjustmentsParams from(LocalDate from) {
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
    public ListAdjustmentsParams to(LocalDate to) {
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
    public ListAdjustmentsParams by(String by) {
        this.by = by;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListAdjustmentsParams limit(int limit) {
        this.limit = limit;
        return this;
    }

    /**
     * The {@code next_cursor} of the previous page. Valid for the same filters and order only.
     */
    public String cursor() {
        return cursor;
    }

    /** Sets {@link #cursor()}. */
    public ListAdjustmentsParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
