// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One page of a list.
 */
public final class PerformanceDayPage {
    @JsonProperty("items") private List<PerformanceDay> items;

    @JsonProperty("next_cursor") private String nextCursor;

    /**
     * The items of this page.
     */
    public List<PerformanceDay> items() {
        return items;
    }

    /** Sets {@link #items()}. */
    public PerformanceDayPage items(List<PerformanceDay> items) {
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
    public PerformanceDayPage nextCursor(String nextCursor) {
        this.nextCursor = nextCursor;
        return this;
    }
}
