// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * New settings of a service. Omitted fields are unchanged.
 */
public final class ServiceSettingsUpdate {
    @JsonProperty("never_with") private List<String> neverWith;

    @JsonProperty("only_on") private List<String> onlyOn;

    @JsonProperty("replica_count") private Integer replicaCount;

    @JsonProperty("service") private String service;

    @JsonProperty("shards") private Integer shards;

    /**
     * Never on the same node as one of these services
     */
    public ServiceSettingsUpdate neverWith(List<String> neverWith) {
        this.neverWith = neverWith;
        return this;
    }

    /**
     * Only on nodes with one of these labels; on any node if empty
     */
    public ServiceSettingsUpdate onlyOn(List<String> onlyOn) {
        this.onlyOn = onlyOn;
        return this;
    }

    /**
     * Replicas of each of its groups: 1, 3, 5 or 7
     */
    public ServiceSettingsUpdate replicaCount(int replicaCount) {
        this.replicaCount = replicaCount;
        return this;
    }

    /**
     * {@code reservations}
     */
    public ServiceSettingsUpdate service(String service) {
        this.service = service;
        return this;
    }

    /**
     * Number of shards: cannot change; a different value is refused
     */
    public ServiceSettingsUpdate shards(int shards) {
        this.shards = shards;
        return this;
    }
}
