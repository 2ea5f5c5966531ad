// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListLedgerBalancesParams {
    @JsonProperty("date") private LocalDate date;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The day at whose end the balances are taken; by default the open day so far
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public ListLedgerBalancesParams date(LocalDate date) {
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
    public ListLedgerBalancesParams limit(int limit) {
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
    public ListLedgerBalancesParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
