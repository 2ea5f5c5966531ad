// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The last hours of all nodes.
 */
public final class ClusterHistory {
    @JsonProperty("nodes") private List<NodeHistory> nodes;

    @JsonProperty("step_seconds") private int stepSeconds;

    /**
     * Nodes, sorted by name
     */
    public List<NodeHistory> nodes() {
        return nodes;
    }

    /** Sets {@link #nodes()}. */
    public ClusterHistory nodes(List<NodeHistory> nodes) {
        this.nodes = nodes;
        return this;
    }

    /**
     * Seconds that one sample is for
     */
    public int stepSeconds() {
        return stepSeconds;
    }

    /** Sets {@link #stepSeconds()}. */
    public ClusterHistory stepSeconds(int stepSeconds) {
        this.stepSeconds = stepSeconds;
        return this;
    }
}
