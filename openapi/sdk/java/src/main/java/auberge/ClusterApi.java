// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class ClusterApi {
    private final Transport transport;

    ClusterApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * Begin an upgrade.
     *
     * Checks the cluster, and sets a barrier in each group whose rules change. These groups refuse changes until
     * their nodes run the new program. Create a backup first, and restart the nodes once the state is
     * {@code waiting_for_restarts}; {@code auberge upgrade} guides you through these steps. Repeating the request sets the
     * barriers that are missing. A token from {@code /v1/cluster/token} is accepted.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterUpgradePlan beginUpgrade(ClusterUpgradeBegin body) {
        return beginUpgrade(body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ClusterUpgradePlan beginUpgrade(ClusterUpgradeBegin body, BeginUpgradeParams params) {
        return beginUpgrade(body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterUpgradePlan beginUpgrade(ClusterUpgradeBegin body, BeginUpgradeParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/upgrade", List.of(), params, body, true), options, ClusterUpgradePlan.class);
    }

    /**
     * Cancel a move.
     *
     * Possible until the move is switching. Added replicas are removed again.
     *
     * Scope: {@code cluster:manage}.
     */
    public ReplicaMove cancelMove(String moveId) {
        return cancelMove(moveId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReplicaMove cancelMove(String moveId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/cluster/moves/{move_id}/cancel", List.of(moveId), null, null, true), options, ReplicaMove.class);
    }

    /**
     * Call an upgrade off.
     *
     * Lifts the barriers, so that the groups continue with the rules that they had. Refused while a node runs the
     * new rules, and once a group has activated them. A token from {@code /v1/cluster/token} is accepted.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterUpgrade cancelUpgrade() {
        return cancelUpgrade(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterUpgrade cancelUpgrade(RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/upgrade/cancel", List.of(), null, null, true), options, ClusterUpgrade.class);
    }

    /**
     * Check every invariant.
     *
     * Checks the invariants of every group, and compares the states of its replicas as of the same log entry. Calls
     * are served meanwhile. If the response has a {@code next_id}, the check is in progress: repeat the request with it.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterCheck check() {
        return check(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ClusterCheck check(CheckClusterParams params) {
        return check(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterCheck check(CheckClusterParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/check", List.of(), params, null, true), options, ClusterCheck.class);
    }

    /**
     * Change settings.
     *
     * Replicas, placement rules, and the time until a lost node is replaced. The moves that follow start in the
     * background. Changes of settings that were fixed when the cluster was created are refused, and, unless it is
     * forced, fewer replicas for groups that would be left without a spare one.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterSettingsChange configure(ClusterSettingsUpdate body) {
        return configure(body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ClusterSettingsChange configure(ClusterSettingsUpdate body, ConfigureClusterParams params) {
        return configure(body, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterSettingsChange configure(ClusterSettingsUpdate body, ConfigureClusterParams params, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/cluster/configure", List.of(), params, body, true), options, ClusterSettingsChange.class);
    }

    /**
     * Create a backup.
     *
     * One encrypted archive of every group, all as of the same time. The node that responds writes it to its disk in
     * the background, one at a time. It can only be opened with the cluster key, which is not in it: keep a copy of
     * {@code cluster.key} elsewhere.
     *
     * Scope: {@code cluster:manage}.
     */
    public Backup createBackup() {
        return createBackup(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Backup createBackup(RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/backups", List.of(), null, null, true), options, Backup.class);
    }

    /**
     * Move a replica, or leadership.
     *
     * Starts the move; it continues in the background while the group serves. Repeating the request while the move
     * is active returns the same move.
     *
     * Scope: {@code cluster:manage}.
     */
    public ReplicaMove createMove(ReplicaMoveCreate body) {
        return createMove(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReplicaMove createMove(ReplicaMoveCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/moves", List.of(), null, body, true), options, ReplicaMove.class);
    }

    /**
     * Create a token for an outage.
     *
     * For clients that may read or manage the cluster. Any node issues the token by itself, also while {@code auth} and
     * the directory have lost their majority. It is valid for ten minutes, for reading the cluster, recovering
     * groups and upgrades only. For everything else use {@code /oauth/token}.
     *
     * The reply is a secret, so {@code Idempotency-Key} is refused.
     */
    public ClusterToken createToken(ClusterTokenCreate body) {
        return createToken(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterToken createToken(ClusterTokenCreate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/token", List.of(), null, body, false), options, ClusterToken.class);
    }

    /**
     * Remove a node permanently.
     *
     * Its replicas move to other nodes first; then its certificate is denied. Refused unless it is forced if no
     * other node can take the replicas and groups would be left without a spare one; a dry run lists these groups.
     *
     * Scope: {@code cluster:manage}.
     */
    public NodeDrainResult decommissionNode(String node) {
        return decommissionNode(node, null, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public NodeDrainResult decommissionNode(String node, NodeDrain body) {
        return decommissionNode(node, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public NodeDrainResult decommissionNode(String node, DecommissionNodeParams params) {
        return decommissionNode(node, null, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public NodeDrainResult decommissionNode(String node, NodeDrain body, DecommissionNodeParams params, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/nodes/{node}/decommission", List.of(node), params, body, true), options,
                NodeDrainResult.class);
    }

    /**
     * Delete a backup.
     *
     * Its file is deleted from the disk of its node.
     *
     * Scope: {@code cluster:manage}.
     */
    public void deleteBackup(String backupId) {
        deleteBackup(backupId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void deleteBackup(String backupId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/cluster/backups/{backup_id}", List.of(backupId), null, null, false), options);
    }

    /**
     * Download a backup.
     *
     * {@code auberge restore} restores the file, with the cluster key.
     *
     * Scope: {@code cluster:manage}.
     */
    public byte[] downloadBackup(String backupId) {
        return downloadBackup(backupId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] downloadBackup(String backupId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/cluster/backups/{backup_id}/archive", List.of(backupId), null, null, false), options);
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
    public NodeDrainResult drainNode(String node) {
        return drainNode(node, null, null, RequestOptions.NONE);
    }

    /** The same with a body. */
    public NodeDrainResult drainNode(String node, NodeDrain body) {
        return drainNode(node, body, null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public NodeDrainResult drainNode(String node, DrainNodeParams params) {
        return drainNode(node, null, params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public NodeDrainResult drainNode(String node, NodeDrain body, DrainNodeParams params, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/cluster/nodes/{node}/drain", List.of(node), params, body, true), options, NodeDrainResult.class);
    }

    /**
     * Get the cluster.
     *
     * The state of all nodes, groups and active moves, and the conditions that need an operator. Works as long as
     * this node does: without the directory, the response shows the node's local view.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public Cluster get() {
        return get(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Cluster get(RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster", List.of(), null, null, false), options, Cluster.class);
    }

    /**
     * Get a backup.
     *
     * Any node has the state of it, as long as the node that made it can be reached.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public Backup getBackup(String backupId) {
        return getBackup(backupId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Backup getBackup(String backupId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/cluster/backups/{backup_id}", List.of(backupId), null, null, false), options, Backup.class);
    }

    /**
     * Get a group.
     *
     * Its leader, its replicas, and any problems.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterGroup getGroup(String service, Integer shard) {
        return getGroup(service, shard, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterGroup getGroup(String service, Integer shard, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/groups/{service}/{shard}", List.of(service, shard), null, null, false), options,
                ClusterGroup.class);
    }

    /**
     * Get the last hours of the nodes.
     *
     * Requests, durations, errors, queues, disk and memory of each node, for the last six hours at most. While a
     * node is down it has no samples. Any node returns the samples of all, also without a majority.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterHistory getHistory() {
        return getHistory(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ClusterHistory getHistory(GetClusterHistoryParams params) {
        return getHistory(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterHistory getHistory(GetClusterHistoryParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/history", List.of(), params, null, false), options, ClusterHistory.class);
    }

    /**
     * Get a move.
     *
     * Read it again until {@code phase} is {@code done}, {@code failed} or {@code cancelled}.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ReplicaMove getMove(String moveId) {
        return getMove(moveId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReplicaMove getMove(String moveId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/cluster/moves/{move_id}", List.of(moveId), null, null, false), options, ReplicaMove.class);
    }

    /**
     * Get a node.
     *
     * Also one that was decommissioned.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterNode getNode(String node) {
        return getNode(node, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterNode getNode(String node, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/nodes/{node}", List.of(node), null, null, false), options, ClusterNode.class);
    }

    /**
     * Get the settings of the cluster.
     *
     * The settings in effect, which may differ from the settings files of the nodes.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterSettings getSettings() {
        return getSettings(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterSettings getSettings(RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/settings", List.of(), null, null, false), options, ClusterSettings.class);
    }

    /**
     * Get the state of upgrades.
     *
     * The rules that the services run, the program of each node, the upgrade in progress, and the last completed
     * one.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterUpgrade getUpgrade() {
        return getUpgrade(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterUpgrade getUpgrade(RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/upgrade", List.of(), null, null, false), options, ClusterUpgrade.class);
    }

    /**
     * Kill a node to try out a failure.
     *
     * Ends its process at once, as {@code kill -9} does. Only where {@code auberge serve --nodes} runs the nodes. A node that
     * kills itself does not respond.
     *
     * Scope: {@code cluster:manage}.
     */
    public void killNode(String node) {
        killNode(node, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void killNode(String node, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/cluster/nodes/{node}/kill", List.of(node), null, null, true), options);
    }

    /**
     * Get the audit log.
     *
     * Newest first; the oldest entries are dropped. A single node has none.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public AuditRecordPage listAudit() {
        return listAudit(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public AuditRecordPage listAudit(ListAuditParams params) {
        return listAudit(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public AuditRecordPage listAudit(ListAuditParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/audit", List.of(), params, null, false), options, AuditRecordPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<AuditRecord> listAuditAll(ListAuditParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cluster/audit", List.of(), params, null, false), AuditRecord.class, false);
    }

    /**
     * List backups.
     *
     * Those of all nodes that can be reached, newest first.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public BackupPage listBackups() {
        return listBackups(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public BackupPage listBackups(ListBackupsParams params) {
        return listBackups(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public BackupPage listBackups(ListBackupsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/backups", List.of(), params, null, false), options, BackupPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Backup> listBackupsAll(ListBackupsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cluster/backups", List.of(), params, null, false), Backup.class, false);
    }

    /**
     * List groups.
     *
     * All groups with their replicas, sorted by name.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterGroupPage listGroups() {
        return listGroups(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ClusterGroupPage listGroups(ListGroupsParams params) {
        return listGroups(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterGroupPage listGroups(ListGroupsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/groups", List.of(), params, null, false), options, ClusterGroupPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<ClusterGroup> listGroupsAll(ListGroupsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cluster/groups", List.of(), params, null, false), ClusterGroup.class, false);
    }

    /**
     * List moves.
     *
     * Newest first; old moves that have ended are dropped. A single node has none.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ReplicaMovePage listMoves() {
        return listMoves(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ReplicaMovePage listMoves(ListMovesParams params) {
        return listMoves(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ReplicaMovePage listMoves(ListMovesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/moves", List.of(), params, null, false), options, ReplicaMovePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<ReplicaMove> listMovesAll(ListMovesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cluster/moves", List.of(), params, null, false), ReplicaMove.class, false);
    }

    /**
     * List nodes.
     *
     * Sorted by name, without decommissioned nodes.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public ClusterNodePage listNodes() {
        return listNodes(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ClusterNodePage listNodes(ListNodesParams params) {
        return listNodes(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterNodePage listNodes(ListNodesParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/nodes", List.of(), params, null, false), options, ClusterNodePage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<ClusterNode> listNodesAll(ListNodesParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cluster/nodes", List.of(), params, null, false), ClusterNode.class, false);
    }

    /**
     * List pending and failed outbox rows.
     *
     * Mails, calls to the bank and messages between services that are not done yet: first the permanent failures,
     * which {@code releaseParked} retries or drops. Rows of leaderless groups and unreachable nodes are omitted.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public OutboxRowPage listOutbox() {
        return listOutbox(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public OutboxRowPage listOutbox(ListOutboxParams params) {
        return listOutbox(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public OutboxRowPage listOutbox(ListOutboxParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/outbox", List.of(), params, null, false), options, OutboxRowPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<OutboxRow> listOutboxAll(ListOutboxParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cluster/outbox", List.of(), params, null, false), OutboxRow.class, false);
    }

    /**
     * Balance groups and leaders over the nodes.
     *
     * Evens out the measured CPU load, and then the numbers of replicas and leaders. Pinned groups may move too,
     * which unpins them. The moves start at once and continue in the background, unless this is a dry run.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterRebalanceResult rebalance() {
        return rebalance(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public ClusterRebalanceResult rebalance(RebalanceClusterParams params) {
        return rebalance(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterRebalanceResult rebalance(RebalanceClusterParams params, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/cluster/rebalance", List.of(), params, null, true), options, ClusterRebalanceResult.class);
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
    public ClusterGroup recoverGroup(String service, Integer shard, GroupRecover body) {
        return recoverGroup(service, shard, body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterGroup recoverGroup(String service, Integer shard, GroupRecover body, RequestOptions options) {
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
     * Turn automatic balancing on or off.
     *
     * It is on in a new cluster. A move that has started continues.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterBalancing setBalancing(ClusterBalancingUpdate body) {
        return setBalancing(body, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterBalancing setBalancing(ClusterBalancingUpdate body, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/balancing", List.of(), null, body, true), options, ClusterBalancing.class);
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
     * Start a node that was killed.
     *
     * Only where {@code auberge serve --nodes} runs the nodes. Returns when the process is started; it needs some seconds
     * to take part again.
     *
     * Scope: {@code cluster:manage}.
     */
    public void startNode(String node) {
        startNode(node, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void startNode(String node, RequestOptions options) {
        transport.sendForBytes(new Call("POST", "/v1/cluster/nodes/{node}/start", List.of(node), null, null, true), options);
    }

    /**
     * Let a node take replicas again.
     *
     * Ends a drain.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterNode uncordonNode(String node) {
        return uncordonNode(node, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterNode uncordonNode(String node, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/cluster/nodes/{node}/uncordon", List.of(node), null, null, true), options, ClusterNode.class);
    }

    /**
     * Unpin a group.
     *
     * Automatic balancing does not undo an operator's move until its group is unpinned.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterBalancing unpinGroup(String service, Integer shard) {
        return unpinGroup(service, shard, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterBalancing unpinGroup(String service, Integer shard, RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/groups/{service}/{shard}/unpin", List.of(service, shard), null, null, true),
                options, ClusterBalancing.class);
    }

    /**
     * Remove erased data from the disks.
     *
     * Each node rewrites the stores in which personal data was erased, and its log, and deletes the mail files about
     * that data. Without this request, that happens within 24 hours. Calls are served meanwhile. Repeat the request
     * until {@code pending} is empty.
     *
     * Scope: {@code cluster:manage}.
     */
    public ClusterVacuum vacuum() {
        return vacuum(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public ClusterVacuum vacuum(RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/vacuum", List.of(), null, null, true), options, ClusterVacuum.class);
    }

    /**
     * Verify a backup.
     *
     * Decrypts it and reads it to its end, in the background, as a restore would. Read the backup again until its
     * state is no longer {@code verifying}.
     *
     * Scope: {@code cluster:manage}.
     */
    public Backup verifyBackup(String backupId) {
        return verifyBackup(backupId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Backup verifyBackup(String backupId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/cluster/backups/{backup_id}/verify", List.of(backupId), null, null, true), options, Backup.class);
    }
}
