// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The load of a node.
 */
public final class NodeLoad {
    @JsonProperty("cpu_cores") private double cpuCores;

    @JsonProperty("leader_count") private int leaderCount;

    @JsonProperty("replica_count") private int replicaCount;

    /**
     * CPU use of its process, in cores
     */
    public double cpuCores() {
        return cpuCores;
    }

    /** Sets {@link #cpuCores()}. */
    public NodeLoad cpuCores(double cpuCores) {
        this.cpuCores = cpuCores;
        return this;
    }

    /**
     * Number of groups that it leads
     */
    public int leaderCount() {
        return leaderCount;
    }

    /** Sets {@link #leaderCount()}. */
    public NodeLoad leaderCount(int leaderCount) {
        this.leaderCount = leaderCount;
        return this;
    }

    /**
     * Number of replicas
     */
    public int replicaCount() {
        return replicaCount;
    }

    /** Sets {@link #replicaCount()}. */
    public NodeLoad replicaCount(int replicaCount) {
        this.replicaCount = replicaCount;
        return this;
    }
}
