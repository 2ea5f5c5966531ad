// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListFolioLinesParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("updated_since") private Instant updatedSince;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * Only with this {@code date} or a later one
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ListFolioLinesParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * Only with this {@code date} or an earlier one
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public ListFolioLinesParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * Only if posted at or after this instant, or if its invoice has changed since
     */
    public Instant updatedSince() {
        return updatedSince;
    }

    /** Sets {@link #updatedSince()}. */
    public ListFolioLinesParams updatedSince(Instant updatedSince) {
        this.updatedSince = updatedSince;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListFolioLinesParams limit(int limit) {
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
    public ListFolioLinesParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
