// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A client.
 */
public final class OAuthClient {
    @JsonProperty("client_id") private String clientId;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("creator_id") private String creatorId;

    @JsonProperty("grant_types") private List<GrantType> grantTypes;

    @JsonProperty("hotel_ids") private List<String> hotelIds;

    @JsonProperty("kind") private OAuthClientKind kind;

    @JsonProperty("name") private String name;

    @JsonProperty("previous_secret_expires_at") private Instant previousSecretExpiresAt;

    @JsonProperty("redirect_uris") private List<String> redirectUris;

    @JsonProperty("revoked_at") private Instant revokedAt;

    @JsonProperty("scope") private String scope;

    /**
     * The client's id.
     */
    public String clientId() {
        return clientId;
    }

    /** Sets {@link #clientId()}. */
    public OAuthClient clientId(String clientId) {
        this.clientId = clientId;
        return this;
    }

    /**
     * When the client was created.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public OAuthClient createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The user who has created it or taken it over. A hotel's client is revoked when this user no longer manages the
     * hotel.
     */
    public String creatorId() {
        return creatorId;
    }

    /** Sets {@link #creatorId()}. */
    public OAuthClient creatorId(String creatorId) {
        this.creatorId = creatorId;
        return this;
    }

    /**
     * Grant types that the client can use.
     */
    public List<GrantType> grantTypes() {
        return grantTypes;
    }

    /** Sets {@link #grantTypes()}. */
    public OAuthClient grantTypes(List<GrantType> grantTypes) {
        this.grantTypes = grantTypes;
        return this;
    }

    /**
     * Hotels ({@code htl_…}) at which the client's scopes apply, or only {@code *} for all hotels.
     */
    public List<String> hotelIds() {
        return hotelIds;
    }

    /** Sets {@link #hotelIds()}. */
    public OAuthClient hotelIds(List<String> hotelIds) {
        this.hotelIds = hotelIds;
        return this;
    }

    /**
     * The client type.
     */
    public OAuthClientKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public OAuthClient kind(OAuthClientKind kind) {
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
    public OAuthClient name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Until when the previous secret is valid, after a rotation.
     */
    public Instant previousSecretExpiresAt() {
        return previousSecretExpiresAt;
    }

    /** Sets {@link #previousSecretExpiresAt()}. */
    public OAuthClient previousSecretExpiresAt(Instant previousSecretExpiresAt) {
        this.previousSecretExpiresAt = previousSecretExpiresAt;
        return this;
    }

    /**
     * Redirect URIs, compared exactly.
     */
    public List<String> redirectUris() {
        return redirectUris;
    }

    /** Sets {@link #redirectUris()}. */
    public OAuthClient redirectUris(List<String> redirectUris) {
        this.redirectUris = redirectUris;
        return this;
    }

    /**
     * When the client was revoked.
     */
    public Instant revokedAt() {
        return revokedAt;
    }

    /** Sets {@link #revokedAt()}. */
    public OAuthClient revokedAt(Instant revokedAt) {
        this.revokedAt = revokedAt;
        return this;
    }

    /**
     * All scopes that the client can have, separated by spaces.
     */
    public String scope() {
        return scope;
    }

    /** Sets {@link #scope()}. */
    public OAuthClient scope(String scope) {
        this.scope = scope;
        return this;
    }
}
