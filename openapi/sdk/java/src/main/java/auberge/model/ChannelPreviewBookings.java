// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The outcome of importing the channel manager's current and future bookings.
 */
public final class ChannelPreviewBookings {
    @JsonProperty("doubtful_count") private int doubtfulCount;

    @JsonProperty("known_count") private int knownCount;

    @JsonProperty("new_count") private int newCount;

    @JsonProperty("pairs") private List<ChannelPreviewPair> pairs;

    @JsonProperty("partial") private boolean partial;

    /**
     * Those that resemble an import with another number. They will wait in the inbox.
     */
    public int doubtfulCount() {
        return doubtfulCount;
    }

    /** Sets {@link #doubtfulCount()}. */
    public ChannelPreviewBookings doubtfulCount(int doubtfulCount) {
        this.doubtfulCount = doubtfulCount;
        return this;
    }

    /**
     * Those that it has, for example from an import. They are updated.
     */
    public int knownCount() {
        return knownCount;
    }

    /** Sets {@link #knownCount()}. */
    public ChannelPreviewBookings knownCount(int knownCount) {
        this.knownCount = knownCount;
        return this;
    }

    /**
     * Those that the hotel does not have yet.
     */
    public int newCount() {
        return newCount;
    }

    /** Sets {@link #newCount()}. */
    public ChannelPreviewBookings newCount(int newCount) {
        this.newCount = newCount;
        return this;
    }

    /**
     * The first 200 pairs of those.
     */
    public List<ChannelPreviewPair> pairs() {
        return pairs;
    }

    /** Sets {@link #pairs()}. */
    public ChannelPreviewBookings pairs(List<ChannelPreviewPair> pairs) {
        this.pairs = pairs;
        return this;
    }

    /**
     * Whether the channel manager has further bookings, which were not read.
     */
    public boolean partial() {
        return partial;
    }

    /** Sets {@link #partial()}. */
    public ChannelPreviewBookings partial(boolean partial) {
        this.partial = partial;
        return this;
    }
}
