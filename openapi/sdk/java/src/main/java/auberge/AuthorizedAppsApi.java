// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class AuthorizedAppsApi {
    private final Transport transport;

    AuthorizedAppsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List authorized apps.
     *
     * Apps to which you have granted access to your account, by client id.
     *
     * Scope: {@code profile}.
     */
    public AuthorizedAppPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public AuthorizedAppPage list(ListAuthorizedAppsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public AuthorizedAppPage list(ListAuthorizedAppsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/authorized-apps", List.of(), params, null, false), options, AuthorizedAppPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<AuthorizedApp> listAll(ListAuthorizedAppsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/authorized-apps", List.of(), params, null, false), AuthorizedApp.class, false);
    }

    /**
     * Revoke an app's access.
     *
     * Ends all its sessions with your account. Its tokens become invalid within seconds.
     *
     * Scope: {@code profile}.
     */
    public void revoke(String clientId) {
        revoke(clientId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void revoke(String clientId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/authorized-apps/{client_id}", List.of(clientId), null, null, false), options);
    }
}
