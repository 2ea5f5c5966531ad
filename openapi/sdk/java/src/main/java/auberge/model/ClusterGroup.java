// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A group.
 */
public final class ClusterGroup {
    @JsonProperty("busy") private long busy;

    @JsonProperty("bytes") private long bytes;

    @JsonProperty("calls_per_second") private double callsPerSecond;

    @JsonProperty("effects_held") private boolean effectsHeld;

    @JsonProperty("group") private String group;

    @JsonProperty("last_check") private GroupCheck lastCheck;

    @JsonProperty("leader") private String leader;

    @JsonProperty("outbox") private long outbox;

    @JsonProperty("parked") private List<ParkedRow> parked;

    @JsonProperty("quarantined") private String quarantined;

    @JsonProperty("replicas") private List<Replica> replicas;

    @JsonProperty("replicas_wanted") private int replicasWanted;

    @JsonProperty("service") private String service;

    @JsonProperty("shard") private int shard;

    @JsonProperty("state") private GroupState state;

    @JsonProperty("term") private long term;

    @JsonProperty("voters") private int voters;

    @JsonProperty("voters_up") private int votersUp;

    /**
     * Calls in progress
     */
    public long busy() {
        return busy;
    }

    /** Sets {@link #busy()}. */
    public ClusterGroup busy(long busy) {
        this.busy = busy;
        return this;
    }

    /**
     * Size of its state on the leader, in bytes
     */
    public long bytes() {
        return bytes;
    }

    /** Sets {@link #bytes()}. */
    public ClusterGroup bytes(long bytes) {
        this.bytes = bytes;
        return this;
    }

    /**
     * Calls answered per second
     */
    public double callsPerSecond() {
        return callsPerSecond;
    }

    /** Sets {@link #callsPerSecond()}. */
    public ClusterGroup callsPerSecond(double callsPerSecond) {
        this.callsPerSecond = callsPerSecond;
        return this;
    }

    /**
     * Whether its emails and payments are held back since a restore, until they are released
     */
    public boolean effectsHeld() {
        return effectsHeld;
    }

    /** Sets {@link #effectsHeld()}. */
    public ClusterGroup effectsHeld(boolean effectsHeld) {
        this.effectsHeld = effectsHeld;
        return this;
    }

    /**
     * {@code reservations/0}
     */
    public String group() {
        return group;
    }

    /** Sets {@link #group()}. */
    public ClusterGroup group(String group) {
        this.group = group;
        return this;
    }

    /**
     * The result of its last check; absent before the first one
     */
    public GroupCheck lastCheck() {
        return lastCheck;
    }

    /** Sets {@link #lastCheck()}. */
    public ClusterGroup lastCheck(GroupCheck lastCheck) {
        this.lastCheck = lastCheck;
        return this;
    }

    /**
     * The leader's node; absent without a leader
     */
    public String leader() {
        return leader;
    }

    /** Sets {@link #leader()}. */
    public ClusterGroup leader(String leader) {
        this.leader = leader;
        return this;
    }

    /**
     * Pending events and effects
     */
    public long outbox() {
        return outbox;
    }

    /** Sets {@link #outbox()}. */
    public ClusterGroup outbox(long outbox) {
        this.outbox = outbox;
        return this;
    }

    /**
     * Events and effects that failed permanently and need an operator
     */
    public List<ParkedRow> parked() {
        return parked;
    }

    /** Sets {@link #parked()}. */
    public ClusterGroup parked(List<ParkedRow> parked) {
        this.parked = parked;
        return this;
    }

    /**
     * Why a replica was quarantined, if one was
     */
    public String quarantined() {
        return quarantined;
    }

    /** Sets {@link #quarantined()}. */
    public ClusterGroup quarantined(String quarantined) {
        this.quarantined = quarantined;
        return this;
    }

    /**
     * Its replicas
     */
    public List<Replica> replicas() {
        return replicas;
    }

    /** Sets {@link #replicas()}. */
    public ClusterGroup replicas(List<Replica> replicas) {
        this.replicas = replicas;
        return this;
    }

    /**
     * Number of replicas that it should have
     */
    public int replicasWanted() {
        return replicasWanted;
    }

    /** Sets {@link #replicasWanted()}. */
    public ClusterGroup replicasWanted(int replicasWanted) {
        this.replicasWanted = replicasWanted;
        return this;
    }

    /**
     * {@code reservations}
     */
    public String service() {
        return service;
    }

    /** Sets {@link #service()}. */
    public ClusterGroup service(String service) {
        this.service = service;
        return this;
    }

    /**
     * Shard number
     */
    public int shard() {
        return shard;
    }

    /** Sets {@link #shard()}. */
    public ClusterGroup shard(int shard) {
        this.shard = shard;
        return this;
    }

    /**
     * The state of a group.
     */
    public GroupState state() {
        return state;
    }

    /** Sets {@link #state()}. */
    public ClusterGroup state(GroupState state) {
        this.state = state;
        return this;
    }

    /**
     * The latest Raft term
     */
    public long term() {
        return term;
    }

    /** Sets {@link #term()}. */
    public ClusterGroup term(long term) {
        this.term = term;
        return this;
    }

    /**
     * Number of voters
     */
    public int voters() {
        return voters;
    }

    /** Sets {@link #voters()}. */
    public ClusterGroup voters(int voters) {
        this.voters = voters;
        return this;
    }

    /**
     * Number of voters that can be reached
     */
    public int votersUp() {
        return votersUp;
    }

    /** Sets {@link #votersUp()}. */
    public ClusterGroup votersUp(int votersUp) {
        this.votersUp = votersUp;
        return this;
    }
}
