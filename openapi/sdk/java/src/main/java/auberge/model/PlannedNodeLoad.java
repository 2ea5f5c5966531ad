// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The effect of a plan on a node.
 */
public final class PlannedNodeLoad {
    @JsonProperty("after") private NodeLoad after;

    @JsonProperty("before") private NodeLoad before;

    @JsonProperty("node") private String node;

    /**
     * The estimated load after the planned moves
     */
    public NodeLoad after() {
        return after;
    }

    /** Sets {@link #after()}. */
    public PlannedNodeLoad after(NodeLoad after) {
        this.after = after;
        return this;
    }

    /**
     * The measured load. Moves in progress count as done
     */
    public NodeLoad before() {
        return before;
    }

    /** Sets {@link #before()}. */
    public PlannedNodeLoad before(NodeLoad before) {
        this.before = before;
        return this;
    }

    /**
     * The node's name
     */
    public String node() {
        return node;
    }

    /** Sets {@link #node()}. */
    public PlannedNodeLoad node(String node) {
        this.node = node;
        return this;
    }
}
