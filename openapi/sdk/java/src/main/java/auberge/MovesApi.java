// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class MovesApi {
    private final Transport transport;

    MovesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List moves.
     *
     * Newest first; old moves that have ended are dropped. A single node has none.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ReplicaMovePage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReplicaMovePage list(ListMovesParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReplicaMovePage list(ListMovesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/moves", List.of(), params, null, false), options, ReplicaMovePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<ReplicaMove> listAll(ListMovesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cluster/moves", List.of(), params, null, false), ReplicaMove.class, false);
    }

    /**
     * Cancel a move.
     *
     * Possible until the move is switching. Added replicas are removed again.
     *
     * Scope: {@code cluster:manage}.
     */
    public ReplicaMove cancel(String moveId) {
        return cancel(moveId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReplicaMove cancel(String moveId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/cluster/moves/{move_id}/cancel", List.of(moveId), null, null, true), options, ReplicaMove.class);
    }

    /**
     * Move a replica, or leadership.
     *
     * Starts the move; it continues in the background while the group serves. Repeating the request while the move
     * is active returns the same move.
     *
     * Scope: {@code cluster:manage}.
     */
    public ReplicaMove create(ReplicaMoveCreate body) {
        return create(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReplicaMove create(ReplicaMoveCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/moves", List.of(), null, body, true), options, ReplicaMove.class);
    }

    /**
     * Get a move.
     *
     * Read it again until {@code phase} is {@code done}, {@code failed} or {@code cancelled}.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ReplicaMove get(String moveId) {
        return get(moveId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReplicaMove get(String moveId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/cluster/moves/{move_id}", List.of(moveId), null, null, false), options, ReplicaMove.class);
    }
}
