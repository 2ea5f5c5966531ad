// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The last hours of a node.
 */
public final class NodeHistory {
    @JsonProperty("node") private String node;

    @JsonProperty("samples") private List<NodeSample> samples;

    /**
     * Its name
     */
    public String node() {
        return node;
    }

    /** Sets {@link #node()}. */
    public NodeHistory node(String node) {
        this.node = node;
        return this;
    }

    /**
     * Oldest first. While the node was down there are none
     */
    public List<NodeSample> samples() {
        return samples;
    }

    /** Sets {@link #samples()}. */
    public NodeHistory samples(List<NodeSample> samples) {
        this.samples = samples;
        return this;
    }
}
