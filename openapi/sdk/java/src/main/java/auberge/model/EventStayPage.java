// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One page of a list.
 */
public final class EventStayPage {
    @JsonProperty("items") private List<EventStay> items;

    @JsonProperty("next_cursor") private String nextCursor;

    @JsonProperty("unreachable") private List<String> unreachable;

    /**
     * The items of this page.
     */
    public List<EventStay> items() {
        return items;
    }

    /** Sets {@link #items()}. */
    public EventStayPage items(List<EventStay> items) {
        this.items = items;
        return this;
    }

    /**
     * The cursor of the next page; null after the last page.
     */
    public String nextCursor() {
        return nextCursor;
    }

    /** Sets {@link #nextCursor()}. */
    public EventStayPage nextCursor(String nextCursor) {
        this.nextCursor = nextCursor;
        return this;
    }

    /**
     * Present if shards did not answer, whose items are therefore missing: {@code reservations/3}. To get all items, list
     * again later, from the first page.
     */
    public List<String> unreachable() {
        return unreachable;
    }

    /** Sets {@link #unreachable()}. */
    public EventStayPage unreachable(List<String> unreachable) {
        this.unreachable = unreachable;
        return this;
    }
}
