// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge;

import auberge.model.*;
import java.util.List;

/** The operations of this group. */
public final class BackupsApi {
    private final Transport transport;

    BackupsApi(Transport transport) {
        this.transport = transport;
    }

    /**
     * List backups.
     *
     * Those of all nodes that can be reached, newest first.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public BackupPage list() {
        return list(null, RequestOptions.NONE);
    }

    /** The same with parameters. */
    public BackupPage list(ListBackupsParams params) {
        return list(params, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public BackupPage list(ListBackupsParams params, RequestOptions options) {
        return transport.send(new Call("GET", "/v1/cluster/backups", List.of(), params, null, false), options, BackupPage.class);
    }

    /** Returns the items of all pages. Pages are read when they are needed. */
    public Listing<Backup> listAll(ListBackupsParams params) {
        return new Listing<>(transport, new Call("GET", "/v1/cluster/backups", List.of(), params, null, false), Backup.class, false);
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
    public Backup create() {
        return create(RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Backup create(RequestOptions options) {
        return transport.send(new Call("POST", "/v1/cluster/backups", List.of(), null, null, true), options, Backup.class);
    }

    /**
     * Delete a backup.
     *
     * Its file is deleted from the disk of its node.
     *
     * Scope: {@code cluster:manage}.
     */
    public void delete(String backupId) {
        delete(backupId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public void delete(String backupId, RequestOptions options) {
        transport.sendForBytes(new Call("DELETE", "/v1/cluster/backups/{backup_id}", List.of(backupId), null, null, false), options);
    }

    /**
     * Download a backup.
     *
     * {@code auberge restore} restores the file, with the cluster key.
     *
     * Scope: {@code cluster:manage}.
     */
    public byte[] download(String backupId) {
        return download(backupId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public byte[] download(String backupId, RequestOptions options) {
        return transport.sendForBytes(
                new Call("GET", "/v1/cluster/backups/{backup_id}/archive", List.of(backupId), null, null, false), options);
    }

    /**
     * Get a backup.
     *
     * Any node has the state of it, as long as the node that made it can be reached.
     *
     * Scope: {@code cluster:read} or {@code cluster:manage}.
     */
    public Backup get(String backupId) {
        return get(backupId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Backup get(String backupId, RequestOptions options) {
        return transport.send(
                new Call("GET", "/v1/cluster/backups/{backup_id}", List.of(backupId), null, null, false), options, Backup.class);
    }

    /**
     * Verify a backup.
     *
     * Decrypts it and reads it to its end, in the background, as a restore would. Read the backup again until its
     * state is no longer {@code verifying}.
     *
     * Scope: {@code cluster:manage}.
     */
    public Backup verify(String backupId) {
        return verify(backupId, RequestOptions.NONE);
    }

    /** The same with options for this request. */
    public Backup verify(String backupId, RequestOptions options) {
        return transport.send(
                new Call("POST", "/v1/cluster/backups/{backup_id}/verify", List.of(backupId), null, null, true), options, Backup.class);
    }
}
