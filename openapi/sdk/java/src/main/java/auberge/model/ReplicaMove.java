// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A move.
 */
public final class ReplicaMove {
    @JsonProperty("bytes_done") private long bytesDone;

    @JsonProperty("bytes_total") private long bytesTotal;

    @JsonProperty("cancellable") private boolean cancellable;

    @JsonProperty("detail") private String detail;

    @JsonProperty("ended_at") private Instant endedAt;

    @JsonProperty("from_node") private String fromNode;

    @JsonProperty("group") private String group;

    @JsonProperty("id") private String id;

    @JsonProperty("lag") private long lag;

    @JsonProperty("leader_only") private boolean leaderOnly;

    @JsonProperty("leave") private List<String> leave;

    @JsonProperty("phase") private MovePhase phase;

    @JsonProperty("reason") private String reason;

    @JsonProperty("requested_by") private String requestedBy;

    @JsonProperty("seconds_left") private Long secondsLeft;

    @JsonProperty("started_at") private Instant startedAt;

    @JsonProperty("take") private List<String> take;

    @JsonProperty("to_node") private String toNode;

    /**
     * Bytes that were transferred
     */
    public long bytesDone() {
        return bytesDone;
    }

    /** Sets {@link #bytesDone()}. */
    public ReplicaMove bytesDone(long bytesDone) {
        this.bytesDone = bytesDone;
        return this;
    }

    /**
     * Bytes to transfer, approximately
     */
    public long bytesTotal() {
        return bytesTotal;
    }

    /** Sets {@link #bytesTotal()}. */
    public ReplicaMove bytesTotal(long bytesTotal) {
        this.bytesTotal = bytesTotal;
        return this;
    }

    /**
     * Whether it can still be cancelled
     */
    public boolean cancellable() {
        return cancellable;
    }

    /** Sets {@link #cancellable()}. */
    public ReplicaMove cancellable(boolean cancellable) {
        this.cancellable = cancellable;
        return this;
    }

    /**
     * The reason for its failure, cancellation or delay
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public ReplicaMove detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * When it ended
     */
    public Instant endedAt() {
        return endedAt;
    }

    /** Sets {@link #endedAt()}. */
    public ReplicaMove endedAt(Instant endedAt) {
        this.endedAt = endedAt;
        return this;
    }

    /**
     * The node that the replica or leadership leaves; absent if a replica is only added
     */
    public String fromNode() {
        return fromNode;
    }

    /** Sets {@link #fromNode()}. */
    public ReplicaMove fromNode(String fromNode) {
        this.fromNode = fromNode;
        return this;
    }

    /**
     * {@code reservations/0}
     */
    public String group() {
        return group;
    }

    /** Sets {@link #group()}. */
    public ReplicaMove group(String group) {
        this.group = group;
        return this;
    }

    /**
     * Its id
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ReplicaMove id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Lag of the new replica, in log entries
     */
    public long lag() {
        return lag;
    }

    /** Sets {@link #lag()}. */
    public ReplicaMove lag(long lag) {
        this.lag = lag;
        return this;
    }

    /**
     * Whether only leadership moves
     */
    public boolean leaderOnly() {
        return leaderOnly;
    }

    /** Sets {@link #leaderOnly()}. */
    public ReplicaMove leaderOnly(boolean leaderOnly) {
        this.leaderOnly = leaderOnly;
        return this;
    }

    /**
     * All nodes that a replica or leadership leaves
     */
    public List<String> leave() {
        return leave;
    }

    /** Sets {@link #leave()}. */
    public ReplicaMove leave(List<String> leave) {
        this.leave = leave;
        return this;
    }

    /**
     * The phase of a move. The last three are final.
     */
    public MovePhase phase() {
        return phase;
    }

    /** Sets {@link #phase()}. */
    public ReplicaMove phase(MovePhase phase) {
        this.phase = phase;
        return this;
    }

    /**
     * Why it was created: a request, a drain, a lost node, …
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public ReplicaMove reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * The caller that requested it
     */
    public String requestedBy() {
        return requestedBy;
    }

    /** Sets {@link #requestedBy()}. */
    public ReplicaMove requestedBy(String requestedBy) {
        this.requestedBy = requestedBy;
        return this;
    }

    /**
     * Estimated remaining time in seconds
     */
    public Long secondsLeft() {
        return secondsLeft;
    }

    /** Sets {@link #secondsLeft()}. */
    public ReplicaMove secondsLeft(long secondsLeft) {
        this.secondsLeft = secondsLeft;
        return this;
    }

    /**
     * When it was created
     */
    public Instant startedAt() {
        return startedAt;
    }

    /** Sets {@link #startedAt()}. */
    public ReplicaMove startedAt(Instant startedAt) {
        this.startedAt = startedAt;
        return this;
    }

    /**
     * All nodes that take a replica or leadership: a group that grows may get several replicas in one move
     */
    public List<String> take() {
        return take;
    }

    /** Sets {@link #take()}. */
    public ReplicaMove take(List<String> take) {
        this.take = take;
        return this;
    }

    /**
     * The node that the replica or leadership moves to; absent if a replica is only removed
     */
    public String toNode() {
        return toNode;
    }

    /** Sets {@link #toNode()}. */
    public ReplicaMove toNode(String toNode) {
        this.toNode = toNode;
        return this;
    }
}
