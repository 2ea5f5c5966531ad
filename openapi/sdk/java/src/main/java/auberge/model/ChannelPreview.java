// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The values that a mapping sends.
 */
public final class ChannelPreview {
    @JsonProperty("bookings") private ChannelPreviewBookings bookings;

    @JsonProperty("currency") private String currency;

    @JsonProperty("mapping") private ChannelMapping mapping;

    @JsonProperty("room_previews") private List<ChannelPreviewRoom> roomPreviews;

    /**
     * Only with a stored mapping, until the connection is first switched on. {@code compareChannelConnection} has them
     * read again.
     */
    public ChannelPreviewBookings bookings() {
        return bookings;
    }

    /** Sets {@link #bookings()}. */
    public ChannelPreview bookings(ChannelPreviewBookings bookings) {
        this.bookings = bookings;
        return this;
    }

    /**
     * The currency of the amounts.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public ChannelPreview currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The stored mapping, or else a suggestion.
     */
    public ChannelMapping mapping() {
        return mapping;
    }

    /** Sets {@link #mapping()}. */
    public ChannelPreview mapping(ChannelMapping mapping) {
        this.mapping = mapping;
        return this;
    }

    /**
     * The mapped rooms.
     */
    public List<ChannelPreviewRoom> roomPreviews() {
        return roomPreviews;
    }

    /** Sets {@link #roomPreviews()}. */
    public ChannelPreview roomPreviews(List<ChannelPreviewRoom> roomPreviews) {
        this.roomPreviews = roomPreviews;
        return this;
    }
}
