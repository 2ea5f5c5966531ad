// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of draining or decommissioning a node, or of a dry run.
 */
public final class NodeDrainResult {
    @JsonProperty("at_risk") private List<GroupAtRisk> atRisk;

    @JsonProperty("detail") private String detail;

    @JsonProperty("dry_run") private boolean dryRun;

    @JsonProperty("moves") private List<ReplicaMove> moves;

    @JsonProperty("node") private String node;

    @JsonProperty("plan") private List<PlannedMove> plan;

    @JsonProperty("safe_to_stop") private boolean safeToStop;

    @JsonProperty("stays") private List<RemainingReplica> stays;

    /**
     * Groups that are left without a majority or without a spare replica. If there are any, the operation needs
     * {@code force}
     */
    public List<GroupAtRisk> atRisk() {
        return atRisk;
    }

    /** Sets {@link #atRisk()}. */
    public NodeDrainResult atRisk(List<GroupAtRisk> atRisk) {
        this.atRisk = atRisk;
        return this;
    }

    /**
     * The same as text: {@code safe to stop, quorum 2/3}
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public NodeDrainResult detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * Whether this is a dry run: nothing was started
     */
    public boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public NodeDrainResult dryRun(boolean dryRun) {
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
    public NodeDrainResult moves(List<ReplicaMove> moves) {
        this.moves = moves;
        return this;
    }

    /**
     * The node
     */
    public String node() {
        return node;
    }

    /** Sets {@link #node()}. */
    public NodeDrainResult node(String node) {
        this.node = node;
        return this;
    }

    /**
     * Planned moves, in the order in which they start
     */
    public List<PlannedMove> plan() {
        return plan;
    }

    /** Sets {@link #plan()}. */
    public NodeDrainResult plan(List<PlannedMove> plan) {
        this.plan = plan;
        return this;
    }

    /**
     * Whether the node can be stopped with the replicas that remain on it
     */
    public boolean safeToStop() {
        return safeToStop;
    }

    /** Sets {@link #safeToStop()}. */
    public NodeDrainResult safeToStop(boolean safeToStop) {
        this.safeToStop = safeToStop;
        return this;
    }

    /**
     * Replicas that remain on the node, because no other node can take them
     */
    public List<RemainingReplica> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public NodeDrainResult stays(List<RemainingReplica> stays) {
        this.stays = stays;
        return this;
    }
}
