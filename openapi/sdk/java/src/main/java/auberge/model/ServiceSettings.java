// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The settings of a service.
 */
public final class ServiceSettings {
    @JsonProperty("never_with") private List<String> neverWith;

    @JsonProperty("only_on") private List<String> onlyOn;

    @JsonProperty("replica_count") private int replicaCount;

    @JsonProperty("service") private String service;

    @JsonProperty("shards") private int shards;

    /**
     * Never on the same node as one of these services
     */
    public List<String> neverWith() {
        return neverWith;
    }

    /** Sets {@link #neverWith()}. */
    public ServiceSettings neverWith(List<String> neverWith) {
        this.neverWith = neverWith;
        return this;
    }

    /**
     * Only on nodes with one of these labels; on any node if empty
     */
    public List<String> onlyOn() {
        return onlyOn;
    }

    /** Sets {@link #onlyOn()}. */
    public ServiceSettings onlyOn(List<String> onlyOn) {
        this.onlyOn = onlyOn;
        return this;
    }

    /**
     * Replicas of each of its groups, if there are enough nodes
     */
    public int replicaCount() {
        return replicaCount;
    }

    /** Sets {@link #replicaCount()}. */
    public ServiceSettings replicaCount(int replicaCount) {
        this.replicaCount = replicaCount;
        return this;
    }

    /**
     * {@code reservations}
     */
    public String service() {
        return service;
    }

    /** Sets {@link #service()}. */
    public ServiceSettings service(String service) {
        this.service = service;
        return this;
    }

    /**
     * Number of shards; fixed when the cluster was created
     */
    public int shards() {
        return shards;
    }

    /** Sets {@link #shards()}. */
    public ServiceSettings shards(int shards) {
        this.shards = shards;
        return this;
    }
}
