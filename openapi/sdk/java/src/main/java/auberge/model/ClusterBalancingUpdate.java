// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A request to turn automatic balancing on or off.
 */
public final class ClusterBalancingUpdate {
    @JsonProperty("enabled") private Boolean enabled;

    /**
     * Whether the cluster balances itself
     */
    public ClusterBalancingUpdate enabled(boolean enabled) {
        this.enabled = enabled;
        return this;
    }
}
