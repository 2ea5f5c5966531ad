// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The result of importing reservations of an export.
 */
public final class ReservationRecordsResult {
    @JsonProperty("created") private int created;

    @JsonProperty("unchanged") private int unchanged;

    /**
     * The number of reservations that are new, or have a higher revision.
     */
    public int created() {
        return created;
    }

    /** Sets {@link #created()}. */
    public ReservationRecordsResult created(int created) {
        this.created = created;
        return this;
    }

    /**
     * The number of reservations that are known.
     */
    public int unchanged() {
        return unchanged;
    }

    /** Sets {@link #unchanged()}. */
    public ReservationRecordsResult unchanged(int unchanged) {
        this.unchanged = unchanged;
        return this;
    }
}
