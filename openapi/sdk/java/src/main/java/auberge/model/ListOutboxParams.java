// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class ListOutboxParams {
    @JsonProperty("kind") private OutboxRowKind kind;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * Only rows of this kind
     */
    public OutboxRowKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ListOutboxParams kind(OutboxRowKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListOutboxParams limit(int limit) {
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
    public ListOutboxParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
