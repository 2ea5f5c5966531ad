// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListCashEntriesParams {
    @JsonProperty("date") private LocalDate date;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The business date; by default the present one
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public ListCashEntriesParams date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListCashEntriesParams limit(int limit) {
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
    public ListCashEntriesParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
