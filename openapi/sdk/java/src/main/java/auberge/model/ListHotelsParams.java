// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Query parameters.
 */
public final class ListHotelsParams {
    @JsonProperty("updated_since") private Instant updatedSince;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * Only if changed at or after this instant.
     */
    public Instant updatedSince() {
        return updatedSince;
    }

    /** Sets {@link #updatedSince()}. */
    public ListHotelsParams updatedSince(Instant updatedSince) {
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
    public ListHotelsParams limit(int limit) {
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
    public ListHotelsParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
