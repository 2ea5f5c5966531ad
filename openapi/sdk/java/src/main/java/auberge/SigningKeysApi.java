// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class SigningKeysApi {
    private final Transport transport;

    SigningKeysApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List signing keys.
     *
     * All keys whose tokens are accepted: those of access tokens first, oldest first. The keys themselves are at
     * {@code GET /oauth/keys}.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public SigningKeyPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public SigningKeyPage list(ListSigningKeysParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public SigningKeyPage list(ListSigningKeysParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/keys", List.of(), params, null, false), options, SigningKeyPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<SigningKey> listAll(ListSigningKeysParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/keys", List.of(), params, null, false), SigningKey.class, false);
    }

    /**
     * Rotate signing keys.
     *
     * Generates a key for access tokens and one for ID tokens. They are announced at once and sign after a minute;
     * the keys before them are then retired, and tokens that these signed stay valid until they expire. Nobody is
     * signed out. While a key is announced, the request has no effect. Keys also rotate by themselves, every 30
     * days.
     *
     * Scope: {@code cluster:manage}.
     */
    public SigningKeyPage rotate() {
        return rotate(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public SigningKeyPage rotate(RequestOptions options) {
        return transport.send(new Call("POST", "/v1/keys", List.of(), null, null, true), options, SigningKeyPage.class);
    }

    /**
     * Withdraw a signing key.
     *
     * For a key that may be known to others: tokens that it signed become invalid within seconds, and clients must
     * sign in again. The only active key cannot be withdrawn: rotate keys first, and wait until the new one is
     * active.
     *
     * Scope: {@code cluster:manage}.
     */
    public void withdraw(String keyId) {
        withdraw(keyId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void withdraw(String keyId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/keys/{key_id}", List.of(keyId), null, null, false), options);
    }
}
