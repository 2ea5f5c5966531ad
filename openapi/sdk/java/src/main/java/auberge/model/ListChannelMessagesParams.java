// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class ListChannelMessagesParams {
    @JsonProperty("status") private ChannelMessageStatus status;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * Only those with this status
     */
    public ChannelMessageStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ListChannelMessagesParams status(ChannelMessageStatus status) {
        this.status = status;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListChannelMessagesParams limit(int limit) {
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
    public ListChannelMessagesParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
