// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of a rebalance, or of a dry run.
 */
public final class ClusterRebalanceResult {
    @JsonProperty("dry_run") private boolean dryRun;

    @JsonProperty("moves") private List<ReplicaMove> moves;

    @JsonProperty("nodes") private List<PlannedNodeLoad> nodes;

    @JsonProperty("plan") private List<PlannedMove> plan;

    /**
     * Whether this is a dry run: nothing was started
     */
    public boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public ClusterRebalanceResult dryRun(boolean dryRun) {
        this.dryRun = dryRun;
        return this;
    }

    /**
     * The moves that were created
     */
    public List<ReplicaMove> moves() {
        return moves;
    }

    /** Sets {@link #moves()}. */
    public ClusterRebalanceResult moves(List<ReplicaMove> moves) {
        this.moves = moves;
        return this;
    }

    /**
     * The load of each node that is up and not drained, sorted by name
     */
    public List<PlannedNodeLoad> nodes() {
        return nodes;
    }

    /** Sets {@link #nodes()}. */
    public ClusterRebalanceResult nodes(List<PlannedNodeLoad> nodes) {
        this.nodes = nodes;
        return this;
    }

    /**
     * Planned moves, in the order in which they start; empty if the cluster is balanced
     */
    public List<PlannedMove> plan() {
        return plan;
    }

    /** Sets {@link #plan()}. */
    public ClusterRebalanceResult plan(List<PlannedMove> plan) {
        this.plan = plan;
        return this;
    }
}
