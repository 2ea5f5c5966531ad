// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One page of a list.
 */
public final class RoomFaultPage {
    @JsonProperty("items") private List<RoomFault> items;

    @JsonProperty("next_cursor") private String nextCursor;

    @JsonProperty("unreachable") private List<String> unreachable;

    /**
     * The items of this page.
     */
    public List<RoomFault> items() {
        return items;
    }

    /** Sets {@link #items()}. */
    public RoomFaultPage items(List<RoomFault> items) {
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
    public RoomFaultPage nextCursor(String nextCursor) {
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
    public RoomFaultPage unreachable(List<String> unreachable) {
        this.unreachable = unreachable;
        return this;
    }
}
