// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class SessionsApi {
    private final Transport transport;

    SessionsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List your sessions.
     *
     * Browsers that are signed in, and apps that have access, the latest first. A user has at most 50.
     *
     * Scope: {@code profile}.
     */
    public SessionPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public SessionPage list(ListSessionsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public SessionPage list(ListSessionsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/sessions", List.of(), params, null, false), options, SessionPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Session> listAll(ListSessionsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/sessions", List.of(), params, null, false), Session.class, false);
    }

    /**
     * Sign out of one session.
     *
     * Its tokens become invalid within seconds.
     *
     * Scope: {@code profile}.
     */
    public void end(String sessionId) {
        end(sessionId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void end(String sessionId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/sessions/{session_id}", List.of(sessionId), null, null, false), options);
    }

    /**
     * Sign out everywhere.
     *
     * Ends all your sessions, also those of apps. Their tokens become invalid within seconds.
     *
     * Scope: {@code profile}.
     */
    public void endAll() {
        endAll(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public void endAll(EndSessionsParams params) {
        endAll(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void endAll(EndSessionsParams params, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/sessions", List.of(), params, null, false), options);
    }
}
