// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A request to change the settings. Omitted fields are unchanged.
 */
public final class ClusterSettingsUpdate {
    @JsonProperty("force") private Boolean force;

    @JsonProperty("replace_after_seconds") private Integer replaceAfterSeconds;

    @JsonProperty("services") private List<ServiceSettingsUpdate> services;

    /**
     * Whether groups may lose their last spare replica, if they get fewer replicas
     */
    public ClusterSettingsUpdate force(boolean force) {
        this.force = force;
        return this;
    }

    /**
     * The replicas of a node that is down for this long are replaced on other nodes, in seconds
     */
    public ClusterSettingsUpdate replaceAfterSeconds(int replaceAfterSeconds) {
        this.replaceAfterSeconds = replaceAfterSeconds;
        return this;
    }

    /**
     * Services, by name
     */
    public ClusterSettingsUpdate services(List<ServiceSettingsUpdate> services) {
        this.services = services;
        return this;
    }
}
