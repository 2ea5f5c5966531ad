// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A token for reading the cluster and for recovering groups.
 */
public final class ClusterToken {
    @JsonProperty("access_token") private String accessToken;

    @JsonProperty("expires_in") private int expiresIn;

    @JsonProperty("scope") private String scope;

    @JsonProperty("token_type") private String tokenType;

    /**
     * The value for {@code Authorization: Bearer …}
     */
    public String accessToken() {
        return accessToken;
    }

    /** Sets {@link #accessToken()}. */
    public ClusterToken accessToken(String accessToken) {
        this.accessToken = accessToken;
        return this;
    }

    /**
     * Seconds until the token expires
     */
    public int expiresIn() {
        return expiresIn;
    }

    /** Sets {@link #expiresIn()}. */
    public ClusterToken expiresIn(int expiresIn) {
        this.expiresIn = expiresIn;
        return this;
    }

    /**
     * Scopes of the token, separated by spaces
     */
    public String scope() {
        return scope;
    }

    /** Sets {@link #scope()}. */
    public ClusterToken scope(String scope) {
        this.scope = scope;
        return this;
    }

    /**
     * {@code Bearer}
     */
    public String tokenType() {
        return tokenType;
    }

    /** Sets {@link #tokenType()}. */
    public ClusterToken tokenType(String tokenType) {
        this.tokenType = tokenType;
        return this;
    }
}
