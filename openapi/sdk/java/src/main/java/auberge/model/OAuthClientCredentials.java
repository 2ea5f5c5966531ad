// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A created client.
 */
public final class OAuthClientCredentials {
    @JsonProperty("client") private OAuthClient client;

    @JsonProperty("client_id") private String clientId;

    @JsonProperty("client_secret") private String clientSecret;

    /**
     * A client.
     */
    public OAuthClient client() {
        return client;
    }

    /** Sets {@link #client()}. */
    public OAuthClientCredentials client(OAuthClient client) {
        this.client = client;
        return this;
    }

    /**
     * The client's id.
     */
    public String clientId() {
        return clientId;
    }

    /** Sets {@link #clientId()}. */
    public OAuthClientCredentials clientId(String clientId) {
        this.clientId = clientId;
        return this;
    }

    /**
     * The client's secret, which cannot be read again. Absent for public clients.
     */
    public String clientSecret() {
        return clientSecret;
    }

    /** Sets {@link #clientSecret()}. */
    public OAuthClientCredentials clientSecret(String clientSecret) {
        this.clientSecret = clientSecret;
        return this;
    }
}
