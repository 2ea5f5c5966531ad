// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Changes to a client. Lists are replaced as a whole. The client type cannot be changed: create another client.
 */
public final class OAuthClientUpdate {
    @JsonProperty("grant_types") private List<GrantType> grantTypes;

    @JsonProperty("hotels") private List<String> hotels;

    @JsonProperty("name") private String name;

    @JsonProperty("redirect_uris") private List<String> redirectUris;

    @JsonProperty("scope") private String scope;

    /**
     * Grant types that the client can use.
     */
    public OAuthClientUpdate grantTypes(List<GrantType> grantTypes) {
        this.grantTypes = grantTypes;
        return this;
    }

    /**
     * Hotels ({@code htl_…}) at which the client's scopes apply, or only {@code *} for all hotels.
     */
    public OAuthClientUpdate hotels(List<String> hotels) {
        this.hotels = hotels;
        return this;
    }

    /**
     * The name on the consent page.
     */
    public OAuthClientUpdate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Redirect URIs, compared exactly.
     */
    public OAuthClientUpdate redirectUris(List<String> redirectUris) {
        this.redirectUris = redirectUris;
        return this;
    }

    /**
     * All scopes that the client can have, separated by spaces.
     */
    public OAuthClientUpdate scope(String scope) {
        this.scope = scope;
        return this;
    }
}
