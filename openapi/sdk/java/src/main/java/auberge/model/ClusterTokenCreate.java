// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The credentials of a client that may read or manage the cluster.
 */
public final class ClusterTokenCreate {
    @JsonProperty("client_id") private String clientId;

    @JsonProperty("client_secret") private String clientSecret;

    /**
     * The client's id
     */
    public String clientId() {
        return clientId;
    }

    /** Sets {@link #clientId()}. */
    public ClusterTokenCreate clientId(String clientId) {
        this.clientId = clientId;
        return this;
    }

    /**
     * The client's secret
     */
    public String clientSecret() {
        return clientSecret;
    }

    /** Sets {@link #clientSecret()}. */
    public ClusterTokenCreate clientSecret(String clientSecret) {
        this.clientSecret = clientSecret;
        return this;
    }
}
