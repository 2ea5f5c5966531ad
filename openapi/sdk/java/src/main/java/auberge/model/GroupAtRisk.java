// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A group that is left without a majority, or without a spare replica: one more failure would stop it.
 */
public final class GroupAtRisk {
    @JsonProperty("group") private String group;

    @JsonProperty("live") private int live;

    @JsonProperty("needed") private int needed;

    @JsonProperty("voters") private int voters;

    /**
     * {@code reservations/0}
     */
    public String group() {
        return group;
    }

    /** Sets {@link #group()}. */
    public GroupAtRisk group(String group) {
        this.group = group;
        return this;
    }

    /**
     * Voters that could be reached then
     */
    public int live() {
        return live;
    }

    /** Sets {@link #live()}. */
    public GroupAtRisk live(int live) {
        this.live = live;
        return this;
    }

    /**
     * Voters needed for a quorum then
     */
    public int needed() {
        return needed;
    }

    /** Sets {@link #needed()}. */
    public GroupAtRisk needed(int needed) {
        this.needed = needed;
        return this;
    }

    /**
     * Voters of the group then
     */
    public int voters() {
        return voters;
    }

    /** Sets {@link #voters()}. */
    public GroupAtRisk voters(int voters) {
        this.voters = voters;
        return this;
    }
}
