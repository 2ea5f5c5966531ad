// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A request to move a replica or leadership.
 */
public final class ReplicaMoveCreate {
    @JsonProperty("from_node") private String fromNode;

    @JsonProperty("group") private String group;

    @JsonProperty("leader_only") private Boolean leaderOnly;

    @JsonProperty("to_node") private String toNode;

    /**
     * The node that it leaves; chosen by the directory if absent
     */
    public String fromNode() {
        return fromNode;
    }

    /** Sets {@link #fromNode()}. */
    public ReplicaMoveCreate fromNode(String fromNode) {
        this.fromNode = fromNode;
        return this;
    }

    /**
     * {@code reservations/0}
     */
    public String group() {
        return group;
    }

    /** Sets {@link #group()}. */
    public ReplicaMoveCreate group(String group) {
        this.group = group;
        return this;
    }

    /**
     * Whether only leadership moves
     */
    public Boolean leaderOnly() {
        return leaderOnly;
    }

    /** Sets {@link #leaderOnly()}. */
    public ReplicaMoveCreate leaderOnly(boolean leaderOnly) {
        this.leaderOnly = leaderOnly;
        return this;
    }

    /**
     * The node that takes the replica or leadership
     */
    public String toNode() {
        return toNode;
    }

    /** Sets {@link #toNode()}. */
    public ReplicaMoveCreate toNode(String toNode) {
        this.toNode = toNode;
        return this;
    }
}
