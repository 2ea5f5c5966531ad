// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A request to move a replica or leadership.
 */
public final class ReplicaMoveCreate {
    @JsonProperty("from") private String from;

    @JsonProperty("group") private String group;

    @JsonProperty("leader_only") private Boolean leaderOnly;

    @JsonProperty("to") private String to;

    /**
     * The node that it leaves; chosen by the directory if absent
     */
    public String from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ReplicaMoveCreate from(String from) {
        this.from = from;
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
    public String to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public ReplicaMoveCreate to(String to) {
        this.to = to;
        return this;
    }
}
