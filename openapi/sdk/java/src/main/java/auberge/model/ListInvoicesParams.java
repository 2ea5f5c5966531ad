// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListInvoicesParams {
    @JsonProperty("only_open") private Boolean onlyOpen;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("updated_since") private Instant updatedSince;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * Only those with an open amount
     */
    public Boolean onlyOpen() {
        return onlyOpen;
    }

    /** Sets {@link #onlyOpen()}. */
    public ListInvoicesParams onlyOpen(boolean onlyOpen) {
        this.onlyOpen = onlyOpen;
        return this;
    }

    /**
     * Only if issued on or after this date
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ListInvoicesParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * Only if issued on or before this date
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public ListInvoicesParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * Only if issued, imported, paid, cancelled or otherwise changed at or after this instant
     */
    public Instant updatedSince() {
        return updatedSince;
    }

    /** Sets {@link #updatedSince()}. */
    public ListInvoicesParams updatedSince(Instant updatedSince) {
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
    public ListInvoicesParams limit(int limit) {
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
    public ListInvoicesParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
