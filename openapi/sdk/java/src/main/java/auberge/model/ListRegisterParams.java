// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListRegisterParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The first date of arrival
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ListRegisterParams from(LocalDate from) {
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
    public ListRegisterParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListRegisterParams limit(int limit) {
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
    public ListRegisterParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
