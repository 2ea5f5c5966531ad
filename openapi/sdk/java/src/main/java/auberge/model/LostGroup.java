// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A group without a majority.
 */
public final class LostGroup {
    @JsonProperty("group") private String group;

    @JsonProperty("needed") private int needed;

    @JsonProperty("recover_on") private String recoverOn;

    @JsonProperty("voters") private int voters;

    @JsonProperty("voters_up") private int votersUp;

    /**
     * {@code reservations/0}
     */
    public String group() {
        return group;
    }

    /** Sets {@link #group()}. */
    public LostGroup group(String group) {
        this.group = group;
        return this;
    }

    /**
     * Number of voters needed for a majority
     */
    public int needed() {
        return needed;
    }

    /** Sets {@link #needed()}. */
    public LostGroup needed(int needed) {
        this.needed = needed;
        return this;
    }

    /**
     * The node of the reachable replica with the most log entries: the one to recover the group from, if the others
     * are lost for good. Absent if no replica can be reached
     */
    public String recoverOn() {
        return recoverOn;
    }

    /** Sets {@link #recoverOn()}. */
    public LostGroup recoverOn(String recoverOn) {
        this.recoverOn = recoverOn;
        return this;
    }

    /**
     * Number of voters
     */
    public int voters() {
        return voters;
    }

    /** Sets {@link #voters()}. */
    public LostGroup voters(int voters) {
        this.voters = voters;
        return this;
    }

    /**
     * Number of voters that can be reached
     */
    public int votersUp() {
        return votersUp;
    }

    /** Sets {@link #votersUp()}. */
    public LostGroup votersUp(int votersUp) {
        this.votersUp = votersUp;
        return this;
    }
}
