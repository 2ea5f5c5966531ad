// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class GroupsApi {
    private final Transport transport;

    GroupsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List groups.
     *
     * All groups with their replicas, sorted by name.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterGroupPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ClusterGroupPage list(ListGroupsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterGroupPage list(ListGroupsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/groups", List.of(), params, null, false), options, ClusterGroupPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<ClusterGroup> listAll(ListGroupsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cluster/groups", List.of(), params, null, false), ClusterGroup.class, false);
    }

    /**
     * Get a group.
     *
     * Its leader, its replicas, and any problems.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterGroup get(String service, Integer shard) {
        return get(service, shard, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterGroup get(String service, Integer shard, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/groups/{service}/{shard}", List.of(service, shard), null, null, false), options,
                ClusterGroup.class);
    }

    /**
     * Recover a group from one replica.
     *
     * For a group whose majority is lost permanently: the replica on this node becomes the only voter, and the group
     * grows from there. Entries that this replica does not have are lost. Refused while a majority can be reached,
     * and, unless it is forced, while another replica that can be reached has more entries.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterGroup recover(String service, Integer shard, GroupRecover body) {
        return recover(service, shard, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterGroup recover(String service, Integer shard, GroupRecover body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/groups/{service}/{shard}/recover", List.of(service, shard), null, body, true),
                options, ClusterGroup.class);
    }

    /**
     * Release a parked row.
     *
     * Retries a parked row of a group's outbox, or drops it permanently.
     *
     * Scope: {@code cluster:manage}.
     */
    public void releaseParked(String service, Integer shard, Long row, ParkedRowRelease body) {
        releaseParked(service, shard, row, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void releaseParked(String service, Integer shard, Long row, ParkedRowRelease body, RequestOptions options) {
        transport.sendForBytes(
                new Call("POST", "/v1/cluster/groups/{service}/{shard}/parked/{row}", List.of(service, shard, row), null, body, true),
                options);
    }

    /**
     * Skip a log entry.
     *
     * For a group that has stopped because an entry causes a panic: all replicas skip the failing turn, and go on. A
     * skipped command has no effect, a skipped timer does not fire, and a skipped message or result of an effect is
     * parked. 404 unless a replica has stopped at this entry; 409 if another replica has applied it.
     *
     * Scope: {@code cluster:manage}.
     */
    public void skipEntry(String service, Integer shard, Long index) {
        skipEntry(service, shard, index, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void skipEntry(String service, Integer shard, Long index, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/cluster/groups/{service}/{shard}/entries/{index}/skip", List.of(service, shard, index),
                                       null, null, true),
                options);
    }

    /**
     * Unpin a group.
     *
     * Automatic balancing does not undo an operator's move until its group is unpinned.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterBalancing unpin(String service, Integer shard) {
        return unpin(service, shard, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterBalancing unpin(String service, Integer shard, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/groups/{service}/{shard}/unpin", List.of(service, shard), null, null, true),
                options, ClusterBalancing.class);
    }
}
