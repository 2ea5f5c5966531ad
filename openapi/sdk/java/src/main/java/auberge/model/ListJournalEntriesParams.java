// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListJournalEntriesParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("preview") private Boolean preview;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The first day
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ListJournalEntriesParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last day, included
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public ListJournalEntriesParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * Also the entries that the open day has so far
     */
    public Boolean preview() {
        return preview;
    }

    /** Sets {@link #preview()}. */
    public ListJournalEntriesParams preview(boolean preview) {
        this.preview = preview;
        return this;
    }

    /**
     * The maximum number of items of the page; 1,000 by default
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListJournalEntriesParams limit(int limit) {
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
    public ListJournalEntriesParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
