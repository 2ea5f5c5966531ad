// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class NodesApi {
    private final Transport transport;

    NodesApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List nodes.
     *
     * Sorted by name, without decommissioned nodes.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterNodePage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ClusterNodePage list(ListNodesParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterNodePage list(ListNodesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/nodes", List.of(), params, null, false), options, ClusterNodePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<ClusterNode> listAll(ListNodesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cluster/nodes", List.of(), params, null, false), ClusterNode.class, false);
    }

    /**
     * Remove a node permanently.
     *
     * Its replicas move to other nodes first; then its certificate is denied. Refused unless it is forced if no
     * other node can take the replicas and groups would be left without a spare one; a dry run lists these groups.
     *
     * Scope: {@code cluster:manage}.
     */
    public NodeDrainResult decommission(String node) {
        return decommission(node, null, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public NodeDrainResult decommission(String node, NodeDrain body) {
        return decommission(node, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public NodeDrainResult decommission(String node, DecommissionNodeParams params) {
        return decommission(node, null, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public NodeDrainResult decommission(String node, NodeDrain body, DecommissionNodeParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/nodes/{node}/decommission", List.of(node), params, body, true), options,
                NodeDrainResult.class);
    }

    /**
     * Drain a node.
     *
     * Leadership moves off the node at once, and replicas where another node can take them. The response lists the
     * replicas that remain, and whether the node can be stopped with them. One node at a time. Refused unless it is
     * forced if a group would lose its majority without the node, or the last spare replica while another one is
     * missing; a dry run lists these groups.
     *
     * Scope: {@code cluster:manage}.
     */
    public NodeDrainResult drain(String node) {
        return drain(node, null, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public NodeDrainResult drain(String node, NodeDrain body) {
        return drain(node, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public NodeDrainResult drain(String node, DrainNodeParams params) {
        return drain(node, null, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public NodeDrainResult drain(String node, NodeDrain body, DrainNodeParams params, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/cluster/nodes/{node}/drain", List.of(node), params, body, true), options, NodeDrainResult.class);
    }

    /**
     * Get a node.
     *
     * Also one that was decommissioned.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterNode get(String node) {
        return get(node, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterNode get(String node, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/nodes/{node}", List.of(node), null, null, false), options, ClusterNode.class);
    }

    /**
     * Kill a node to try out a failure.
     *
     * Ends its process at once, as {@code kill -9} does. Only where {@code auberge serve --nodes} runs the nodes. A node that
     * kills itself does not respond.
     *
     * Scope: {@code cluster:manage}.
     */
    public void kill(String node) {
        kill(node, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void kill(String node, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/cluster/nodes/{node}/kill", List.of(node), null, null, true), options);
    }

    /**
     * Start a node that was killed.
     *
     * Only where {@code auberge serve --nodes} runs the nodes. Returns when the process is started; it needs some seconds
     * to take part again.
     *
     * Scope: {@code cluster:manage}.
     */
    public void start(String node) {
        start(node, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void start(String node, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/cluster/nodes/{node}/start", List.of(node), null, null, true), options);
    }

    /**
     * Let a node take replicas again.
     *
     * Ends a drain.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterNode uncordon(String node) {
        return uncordon(node, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterNode uncordon(String node, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/cluster/nodes/{node}/uncordon", List.of(node), null, null, true), options, ClusterNode.class);
    }
}
