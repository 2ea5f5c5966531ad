// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The status of automatic balancing.
 */
public final class ClusterBalancing {
    @JsonProperty("detail") private String detail;

    @JsonProperty("pinned") private List<String> pinned;

    @JsonProperty("state") private BalancingState state;

    /**
     * The reason for a pause
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public ClusterBalancing detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * Groups that an operator has moved. Those moves are kept until {@code unpinGroup}
     */
    public List<String> pinned() {
        return pinned;
    }

    /** Sets {@link #pinned()}. */
    public ClusterBalancing pinned(List<String> pinned) {
        this.pinned = pinned;
        return this;
    }

    /**
     * Whether it makes moves
     */
    public BalancingState state() {
        return state;
    }

    /** Sets {@link #state()}. */
    public ClusterBalancing state(BalancingState state) {
        this.state = state;
        return this;
    }
}
