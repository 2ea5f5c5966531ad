// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * An encrypted archive of all groups at one point in time, on the disk of a node.
 */
public final class Backup {
    @JsonProperty("bytes") private long bytes;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("error") private String error;

    @JsonProperty("id") private String id;

    @JsonProperty("node") private String node;

    @JsonProperty("state") private BackupState state;

    /**
     * Its size in bytes, or how much is written
     */
    public long bytes() {
        return bytes;
    }

    /** Sets {@link #bytes()}. */
    public Backup bytes(long bytes) {
        this.bytes = bytes;
        return this;
    }

    /**
     * When it was begun
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public Backup createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * Why it could not be created, is damaged, or lacks a group
     */
    public String error() {
        return error;
    }

    /** Sets {@link #error()}. */
    public Backup error(String error) {
        this.error = error;
        return this;
    }

    /**
     * Its id, and the name of its file ({@code ….backup}) in the directory {@code backups} of the node
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Backup id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The node that has it
     */
    public String node() {
        return node;
    }

    /** Sets {@link #node()}. */
    public Backup node(String node) {
        this.node = node;
        return this;
    }

    /**
     * The state of a backup.
     */
    public BackupState state() {
        return state;
    }

    /** Sets {@link #state()}. */
    public Backup state(BackupState state) {
        this.state = state;
        return this;
    }
}
