// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The load of a node.
 */
public final class NodeLoad {
    @JsonProperty("cpu_cores") private double cpuCores;

    @JsonProperty("leaders") private int leaders;

    @JsonProperty("replicas") private int replicas;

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
    public int leaders() {
        return leaders;
    }

    /** Sets {@link #leaders()}. */
    public NodeLoad leaders(int leaders) {
        this.leaders = leaders;
        return this;
    }

    /**
     * Number of replicas
     */
    public int replicas() {
        return replicas;
    }

    /** Sets {@link #replicas()}. */
    public NodeLoad replicas(int replicas) {
        this.replicas = replicas;
        return this;
    }
}
