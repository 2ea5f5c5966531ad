// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A value of a portal's booking that was not understood.
 */
public final class ChannelDoubt {
    @JsonProperty("channel_field") private String channelField;

    @JsonProperty("channel_text") private String channelText;

    @JsonProperty("kind") private ChannelDoubtKind kind;

    /**
     * The sender's name of the field.
     */
    public String channelField() {
        return channelField;
    }

    /** Sets {@link #channelField()}. */
    public ChannelDoubt channelField(String channelField) {
        this.channelField = channelField;
        return this;
    }

    /**
     * The sender's value.
     */
    public String channelText() {
        return channelText;
    }

    /** Sets {@link #channelText()}. */
    public ChannelDoubt channelText(String channelText) {
        this.channelText = channelText;
        return this;
    }

    /**
     * An unknown {@code status} or {@code item}, a {@code figure} that cannot be right, or a {@code sum} of parts that is not the price.
     */
    public ChannelDoubtKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ChannelDoubt kind(ChannelDoubtKind kind) {
        this.kind = kind;
        return this;
    }
}
