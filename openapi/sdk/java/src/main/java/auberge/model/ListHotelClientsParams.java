// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class ListHotelClientsParams {
    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The maximum number of items of the page. If omitted, the page has all items.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListHotelClientsParams limit(int limit) {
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
    public ListHotelClientsParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
