// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A replica that remains on a drained node.
 */
public final class RemainingReplica {
    @JsonProperty("group") private String group;

    @JsonProperty("live") private int live;

    @JsonProperty("needed") private int needed;

    @JsonProperty("voters") private int voters;

    @JsonProperty("why") private String why;

    /**
     * {@code reservations/0}
     */
    public String group() {
        return group;
    }

    /** Sets {@link #group()}. */
    public RemainingReplica group(String group) {
        this.group = group;
        return this;
    }

    /**
     * Voters that can be reached once the node has stopped
     */
    public int live() {
        return live;
    }

    /** Sets {@link #live()}. */
    public RemainingReplica live(int live) {
        this.live = live;
        return this;
    }

    /**
     * Voters needed for a quorum
     */
    public int needed() {
        return needed;
    }

    /** Sets {@link #needed()}. */
    public RemainingReplica needed(int needed) {
        this.needed = needed;
        return this;
    }

    /**
     * Voters of the group
     */
    public int voters() {
        return voters;
    }

    /** Sets {@link #voters()}. */
    public RemainingReplica voters(int voters) {
        this.voters = voters;
        return this;
    }

    /**
     * Why no other node can take it
     */
    public String why() {
        return why;
    }

    /** Sets {@link #why()}. */
    public RemainingReplica why(String why) {
        this.why = why;
        return this;
    }
}
