// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class ListDestinationsParams {
    @JsonProperty("q") private String q;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * A name or the beginning of one. If omitted, large cities are returned.
     */
    public String q() {
        return q;
    }

    /** Sets {@link #q()}. */
    public ListDestinationsParams q(String q) {
        this.q = q;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListDestinationsParams limit(int limit) {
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
    public ListDestinationsParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
