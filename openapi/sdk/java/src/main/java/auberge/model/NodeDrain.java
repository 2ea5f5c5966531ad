// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Options for draining or decommissioning a node.
 */
public final class NodeDrain {
    @JsonProperty("force") private Boolean force;

    /**
     * Whether to do it although groups would be left without a majority or without a spare replica
     */
    public Boolean force() {
        return force;
    }

    /** Sets {@link #force()}. */
    public NodeDrain force(boolean force) {
        this.force = force;
        return this;
    }
}
