// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListBlocksParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("updated_since") private Instant updatedSince;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * Only those whose last night is this one or a later one
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ListBlocksParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * Only those whose first night is this one or an earlier one
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public ListBlocksParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * Only if changed at or after this instant, in the order of the changes. A pick-up is a change too
     */
    public Instant updatedSince() {
        return updatedSince;
    }

    /** Sets {@link #updatedSince()}. */
    public ListBlocksParams updatedSince(Instant updatedSince) {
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
    public ListBlocksParams limit(int limit) {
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
    public ListBlocksParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
