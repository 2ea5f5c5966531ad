// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The calendar of a room at the channel manager.
 */
public final class ChannelPreviewRoom {
    @JsonProperty("calendar") private List<ChannelPreviewNight> calendar;

    @JsonProperty("external_id") private String externalId;

    @JsonProperty("notes") private List<ChannelPreviewNote> notes;

    /**
     * One for each night.
     */
    public List<ChannelPreviewNight> calendar() {
        return calendar;
    }

    /** Sets {@link #calendar()}. */
    public ChannelPreviewRoom calendar(List<ChannelPreviewNight> calendar) {
        this.calendar = calendar;
        return this;
    }

    /**
     * The room at the channel manager.
     */
    public String externalId() {
        return externalId;
    }

    /** Sets {@link #externalId()}. */
    public ChannelPreviewRoom externalId(String externalId) {
        this.externalId = externalId;
        return this;
    }

    /**
     * The ways in which its offers differ from the hotel's own.
     */
    public List<ChannelPreviewNote> notes() {
        return notes;
    }

    /** Sets {@link #notes()}. */
    public ChannelPreviewRoom notes(List<ChannelPreviewNote> notes) {
        this.notes = notes;
        return this;
    }
}
