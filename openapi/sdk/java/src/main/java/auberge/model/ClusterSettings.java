// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The settings of the cluster.
 */
public final class ClusterSettings {
    @JsonProperty("replace_after_seconds") private int replaceAfterSeconds;

    @JsonProperty("services") private List<ServiceSettings> services;

    /**
     * The replicas of a node that is down for this long are replaced on other nodes, in seconds
     */
    public int replaceAfterSeconds() {
        return replaceAfterSeconds;
    }

    /** Sets {@link #replaceAfterSeconds()}. */
    public ClusterSettings replaceAfterSeconds(int replaceAfterSeconds) {
        this.replaceAfterSeconds = replaceAfterSeconds;
        return this;
    }

    /**
     * The services, by name
     */
    public List<ServiceSettings> services() {
        return services;
    }

    /** Sets {@link #services()}. */
    public ClusterSettings services(List<ServiceSettings> services) {
        this.services = services;
        return this;
    }
}
