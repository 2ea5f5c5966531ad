// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A way in which the channel manager's offers differ from the hotel's own.
 */
public final class ChannelPreviewNote {
    @JsonProperty("external_id") private String externalId;

    @JsonProperty("kind") private String kind;

    /**
     * The rate at the channel manager.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelPreviewNote externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * Of the room: {@code other_currency} (no price is sent), {@code fewer_units}, {@code shared} (other rooms have its room type, and
     * the preview ignores their bookings), {@code stay_limits} (it has a stricter minimum or maximum stay of its own),
     * {@code sleeps_more}, {@code stay_through} (the length of stay is checked on each night), or a rule that ARI cannot
     * express. Of a rate: {@code not_on_sale}, {@code restricted} (closed where it is stricter than the room's other rates),
     * {@code highest_occupancy} (some parties pay more), or {@code linked} (the channel manager derives it).
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ChannelPreviewNote kind(String kind) {
        this.kind = kind;
        return this;
    }
}
