// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A message from a portal in an export.
 */
public final class ExportedMessage {
    @JsonProperty("channel_message") private ChannelMessage channelMessage;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("other_texts") private List<String> otherTexts;

    /**
     * The latest message about a portal's booking.
     */
    public ChannelMessage channelMessage() {
        return channelMessage;
    }

    /** Sets {@link #channelMessage()}. */
    public ExportedMessage channelMessage(ChannelMessage channelMessage) {
        this.channelMessage = channelMessage;
        return this;
    }

    /**
     * The hotel
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public ExportedMessage hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * Its other personal texts, such as the address and the requests
     */
    public List<String> otherTexts() {
        return otherTexts;
    }

    /** Sets {@link #otherTexts()}. */
    public ExportedMessage otherTexts(List<String> otherTexts) {
        this.otherTexts = otherTexts;
        return this;
    }
}
