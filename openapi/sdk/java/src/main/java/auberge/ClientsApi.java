// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ClientsApi {
    private final Transport transport;

    ClientsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List clients.
     *
     * Sorted by id, including revoked clients.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public OAuthClientPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public OAuthClientPage list(ListClientsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public OAuthClientPage list(ListClientsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/clients", List.of(), params, null, false), options, OAuthClientPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<OAuthClient> listAll(ListClientsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/clients", List.of(), params, null, false), OAuthClient.class, false);
    }

    /**
     * Create a client.
     *
     * The response contains the secret, which cannot be read again. If you create a client twice, revoke one of
     * them.
     *
     * The reply is a secret, so {@code Idempotency-Key} is refused.
     *
     * Scope: {@code cluster:manage}.
     */
    public OAuthClientCredentials create(OAuthClientCreate body) {
        return create(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public OAuthClientCredentials create(OAuthClientCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/clients", List.of(), null, body, false), options, OAuthClientCredentials.class);
    }

    /**
     * Get a client.
     *
     * Without its secret, which is stored as a hash only.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public OAuthClient get(String clientId) {
        return get(clientId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public OAuthClient get(String clientId, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/clients/{client_id}", List.of(clientId), null, null, false), options, OAuthClient.class);
    }

    /**
     * Revoke a client.
     *
     * This cannot be undone. The client's tokens become invalid within seconds. Refused for the client that the
     * token of the request was issued to, and for the last client that can operate the cluster.
     *
     * Scope: {@code cluster:manage}.
     */
    public void revoke(String clientId) {
        revoke(clientId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void revoke(String clientId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/clients/{client_id}", List.of(clientId), null, null, false), options);
    }

    /**
     * Rotate a client's secret.
     *
     * The response contains the new secret, which cannot be read again. The previous secret stays valid for a while,
     * so that the client's installations can be changed one after another. Tokens that were issued before stay valid
     * until they expire, for at most 10 minutes.
     *
     * The reply is a secret, so {@code Idempotency-Key} is refused.
     *
     * Scope: {@code cluster:manage}.
     */
    public OAuthClientCredentials rotateSecret(String clientId) {
        return rotateSecret(clientId, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public OAuthClientCredentials rotateSecret(String clientId, OAuthClientRotateSecret body) {
        return rotateSecret(clientId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public OAuthClientCredentials rotateSecret(String clientId, OAuthClientRotateSecret body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/clients/{client_id}/secret", List.of(clientId), null, body, false), options,
                OAuthClientCredentials.class);
    }

    /**
     * Change a client.
     *
     * Users need not consent again. If the client loses scopes or hotels, its access tokens are revoked, and its
     * sessions, webhooks and invitations lose them too. Lists are replaced as a whole. The client type cannot be
     * changed: create another client.
     *
     * Scope: {@code cluster:manage}.
     */
    public OAuthClient update(String clientId, OAuthClientUpdate body) {
        return update(clientId, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public OAuthClient update(String clientId, OAuthClientUpdate body, RequestOptions options) {
        return transport.send(
                new Call("PATCH", "/v1/clients/{client_id}", List.of(clientId), null, body, false), options, OAuthClient.class);
    }
}
