// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * Query parameters.
 */
public final class ListFindingsParams {
    @JsonProperty("open") private Boolean open;

    @JsonProperty("guest_affected") private Boolean guestAffected;

    @JsonProperty("updated_since") private Instant updatedSince;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * Only findings that have not ended
     */
    public Boolean open() {
        return open;
    }

    /** Sets {@link #open()}. */
    public ListFindingsParams open(boolean open) {
        this.open = open;
        return this;
    }

    /**
     * Only findings of guests whose paid booking or payment was lost
     */
    public Boolean guestAffected() {
        return guestAffected;
    }

    /** Sets {@link #guestAffected()}. */
    public ListFindingsParams guestAffected(boolean guestAffected) {
        this.guestAffected = guestAffected;
        return this;
    }

    /**
     * Only if found, ended or mailed at or after this instant
     */
    public Instant updatedSince() {
        return updatedSince;
    }

    /** Sets {@link #updatedSince()}. */
    public ListFindingsParams updatedSince(Instant updatedSince) {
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
    public ListFindingsParams limit(int limit) {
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
    public ListFindingsParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
