// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The result of importing records of an export.
 */
public final class OriginalRecordsResult {
    @JsonProperty("created") private int created;

    @JsonProperty("unchanged") private int unchanged;

    /**
     * The number of records that are new.
     */
    public int created() {
        return created;
    }

    /** Sets {@link #created()}. */
    public OriginalRecordsResult created(int created) {
        this.created = created;
        return this;
    }

    /**
     * The number of records that were here already.
     */
    public int unchanged() {
        return unchanged;
    }

    /** Sets {@link #unchanged()}. */
    public OriginalRecordsResult unchanged(int unchanged) {
        this.unchanged = unchanged;
        return this;
    }
}
