// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListClosuresParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The first night
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ListClosuresParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last night, included
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public ListClosuresParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * The maximum number of items of the page. If omitted, the page has all items.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListClosuresParams limit(int limit) {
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
    public ListClosuresParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
