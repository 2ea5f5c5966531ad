// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A client to create.
 */
public final class OAuthClientCreate {
    @JsonProperty("grant_types") private List<GrantType> grantTypes;

    @JsonProperty("hotel_ids") private List<String> hotelIds;

    @JsonProperty("kind") private OAuthClientKind kind;

    @JsonProperty("name") private String name;

    @JsonProperty("redirect_uris") private List<String> redirectUris;

    @JsonProperty("scope") private String scope;

    /**
     * Grant types that the client can use. A new client by default has {@code client_credentials} without redirect URIs,
     * and {@code authorization_code} and {@code refresh_token} with redirect URIs.
     */
    public List<GrantType> grantTypes() {
        return grantTypes;
    }

    /** Sets {@link #grantTypes()}. */
    public OAuthClientCreate grantTypes(List<GrantType> grantTypes) {
        this.grantTypes = grantTypes;
        return this;
    }

    /**
     * Hotels ({@code htl_…}) at which the client's scopes apply, or only {@code *} for all hotels. Without any, a hotel's scopes
     * allow nothing, and {@code reservations:read} and {@code payments:read} cover the client's own bookings only. Staff who
     * sign in to it keep their roles at these hotels only.
     */
    public List<String> hotelIds() {
        return hotelIds;
    }

    /** Sets {@link #hotelIds()}. */
    public OAuthClientCreate hotelIds(List<String> hotelIds) {
        this.hotelIds = hotelIds;
        return this;
    }

    /**
     * The default is {@code confidential}.
     */
    public OAuthClientKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public OAuthClientCreate kind(OAuthClientKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The name on the consent page.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public OAuthClientCreate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Redirect URIs, compared exactly.
     */
    public List<String> redirectUris() {
        return redirectUris;
    }

    /** Sets {@link #redirectUris()}. */
    public OAuthClientCreate redirectUris(List<String> redirectUris) {
        this.redirectUris = redirectUris;
        return this;
    }

    /**
     * All scopes that the client can have, separated by spaces.
     */
    public String scope() {
        return scope;
    }

    /** Sets {@link #scope()}. */
    public OAuthClientCreate scope(String scope) {
        this.scope = scope;
        return this;
    }
}
