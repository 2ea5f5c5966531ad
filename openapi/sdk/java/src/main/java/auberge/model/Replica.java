// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A replica.
 */
public final class Replica {
    @JsonProperty("applied") private long applied;

    @JsonProperty("bytes") private long bytes;

    @JsonProperty("lag") private long lag;

    @JsonProperty("last_log") private long lastLog;

    @JsonProperty("node") private String node;

    @JsonProperty("restarts") private long restarts;

    @JsonProperty("role") private ReplicaRole role;

    @JsonProperty("up") private boolean up;

    /**
     * Index of the last log entry that it has applied
     */
    public long applied() {
        return applied;
    }

    /** Sets {@link #applied()}. */
    public Replica applied(long applied) {
        this.applied = applied;
        return this;
    }

    /**
     * Size on disk in bytes
     */
    public long bytes() {
        return bytes;
    }

    /** Sets {@link #bytes()}. */
    public Replica bytes(long bytes) {
        this.bytes = bytes;
        return this;
    }

    /**
     * Lag behind the leader, in log entries
     */
    public long lag() {
        return lag;
    }

    /** Sets {@link #lag()}. */
    public Replica lag(long lag) {
        this.lag = lag;
        return this;
    }

    /**
     * Index of the last log entry that it stores. Without a leader, the replica with the highest index has the most
     * entries
     */
    public long lastLog() {
        return lastLog;
    }

    /** Sets {@link #lastLog()}. */
    public Replica lastLog(long lastLog) {
        this.lastLog = lastLog;
        return this;
    }

    /**
     * Its node
     */
    public String node() {
        return node;
    }

    /** Sets {@link #node()}. */
    public Replica node(String node) {
        this.node = node;
        return this;
    }

    /**
     * Restarts after failures
     */
    public long restarts() {
        return restarts;
    }

    /** Sets {@link #restarts()}. */
    public Replica restarts(long restarts) {
        this.restarts = restarts;
        return this;
    }

    /**
     * Voter or learner
     */
    public ReplicaRole role() {
        return role;
    }

    /** Sets {@link #role()}. */
    public Replica role(ReplicaRole role) {
        this.role = role;
        return this;
    }

    /**
     * Whether it can be reached
     */
    public boolean up() {
        return up;
    }

    /** Sets {@link #up()}. */
    public Replica up(boolean up) {
        this.up = up;
        return this;
    }
}
