// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A guest at one property: the reservations with the same email address, or without one, with the same name and
 * phone number.
 */
public final class GuestProfile {
    @JsonProperty("has_more") private boolean hasMore;

    @JsonProperty("notes") private List<GuestNote> notes;

    @JsonProperty("stays") private List<GuestStay> stays;

    /**
     * Whether earlier stays, and their notes, are left out.
     */
    public boolean hasMore() {
        return hasMore;
    }

    /** Sets {@link #hasMore()}. */
    public GuestProfile hasMore(boolean hasMore) {
        this.hasMore = hasMore;
        return this;
    }

    /**
     * The notes about the guest, the newest first.
     */
    public List<GuestNote> notes() {
        return notes;
    }

    /** Sets {@link #notes()}. */
    public GuestProfile notes(List<GuestNote> notes) {
        this.notes = notes;
        return this;
    }

    /**
     * The latest 100, by check-in date.
     */
    public List<GuestStay> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public GuestProfile stays(List<GuestStay> stays) {
        this.stays = stays;
        return this;
    }
}
