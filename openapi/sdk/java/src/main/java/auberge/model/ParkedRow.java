// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An event or effect that failed permanently.
 */
public final class ParkedRow {
    @JsonProperty("row") private long row;

    @JsonProperty("why") private String why;

    /**
     * Row number within the group's outbox
     */
    public long row() {
        return row;
    }

    /** Sets {@link #row()}. */
    public ParkedRow row(long row) {
        this.row = row;
        return this;
    }

    /**
     * The error
     */
    public String why() {
        return why;
    }

    /** Sets {@link #why()}. */
    public ParkedRow why(String why) {
        this.why = why;
        return this;
    }
}
