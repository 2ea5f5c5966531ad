// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A planned move.
 */
public final class PlannedMove {
    @JsonProperty("group") private String group;

    @JsonProperty("leader_only") private boolean leaderOnly;

    @JsonProperty("leave") private List<String> leave;

    @JsonProperty("reason") private String reason;

    @JsonProperty("take") private List<String> take;

    /**
     * {@code reservations/0}
     */
    public String group() {
        return group;
    }

    /** Sets {@link #group()}. */
    public PlannedMove group(String group) {
        this.group = group;
        return this;
    }

    /**
     * Whether only leadership moves
     */
    public boolean leaderOnly() {
        return leaderOnly;
    }

    /** Sets {@link #leaderOnly()}. */
    public PlannedMove leaderOnly(boolean leaderOnly) {
        this.leaderOnly = leaderOnly;
        return this;
    }

    /**
     * Nodes that a replica or leadership leaves
     */
    public List<String> leave() {
        return leave;
    }

    /** Sets {@link #leave()}. */
    public PlannedMove leave(List<String> leave) {
        this.leave = leave;
        return this;
    }

    /**
     * Why it is planned
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public PlannedMove reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * Nodes that take a replica or leadership
     */
    public List<String> take() {
        return take;
    }

    /** Sets {@link #take()}. */
    public PlannedMove take(List<String> take) {
        this.take = take;
        return this;
    }
}
