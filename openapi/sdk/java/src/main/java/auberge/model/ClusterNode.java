// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A node.
 */
public final class ClusterNode {
    @JsonProperty("address") private String address;

    @JsonProperty("bytes") private long bytes;

    @JsonProperty("calls_per_second") private double callsPerSecond;

    @JsonProperty("disk_free_bytes") private Long diskFreeBytes;

    @JsonProperty("labels") private List<String> labels;

    @JsonProperty("leader_count") private int leaderCount;

    @JsonProperty("link_address") private String linkAddress;

    @JsonProperty("name") private String name;

    @JsonProperty("program_version") private String programVersion;

    @JsonProperty("quorum") private String quorum;

    @JsonProperty("replica_count") private int replicaCount;

    @JsonProperty("restarts") private long restarts;

    @JsonProperty("safe_to_stop") private boolean safeToStop;

    @JsonProperty("since") private Instant since;

    @JsonProperty("state") private NodeState state;

    @JsonProperty("unconnected") private List<String> unconnected;

    @JsonProperty("unsafe_because") private String unsafeBecause;

    @JsonProperty("zone") private String zone;

    /**
     * Address of its HTTP server
     */
    public String address() {
        return address;
    }

    /** Sets {@link #address()}. */
    public ClusterNode address(String address) {
        this.address = address;
        return this;
    }

    /**
     * Size of its replicas in bytes
     */
    public long bytes() {
        return bytes;
    }

    /** Sets {@link #bytes()}. */
    public ClusterNode bytes(long bytes) {
        this.bytes = bytes;
        return this;
    }

    /**
     * Calls answered per second by its groups
     */
    public double callsPerSecond() {
        return callsPerSecond;
    }

    /** Sets {@link #callsPerSecond()}. */
    public ClusterNode callsPerSecond(double callsPerSecond) {
        this.callsPerSecond = callsPerSecond;
        return this;
    }

    /**
     * Free disk space in bytes
     */
    public Long diskFreeBytes() {
        return diskFreeBytes;
    }

    /** Sets {@link #diskFreeBytes()}. */
    public ClusterNode diskFreeBytes(long diskFreeBytes) {
        this.diskFreeBytes = diskFreeBytes;
        return this;
    }

    /**
     * Labels for placement rules
     */
    public List<String> labels() {
        return labels;
    }

    /** Sets {@link #labels()}. */
    public ClusterNode labels(List<String> labels) {
        this.labels = labels;
        return this;
    }

    /**
     * Number of groups that it leads
     */
    public int leaderCount() {
        return leaderCount;
    }

    /** Sets {@link #leaderCount()}. */
    public ClusterNode leaderCount(int leaderCount) {
        this.leaderCount = leaderCount;
        return this;
    }

    /**
     * Address for other nodes
     */
    public String linkAddress() {
        return linkAddress;
    }

    /** Sets {@link #linkAddress()}. */
    public ClusterNode linkAddress(String linkAddress) {
        this.linkAddress = linkAddress;
        return this;
    }

    /**
     * Its name
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public ClusterNode name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Version of the program
     */
    public String programVersion() {
        return programVersion;
    }

    /** Sets {@link #programVersion()}. */
    public ClusterNode programVersion(String programVersion) {
        this.programVersion = programVersion;
        return this;
    }

    /**
     * The smallest quorum margin of its groups without it: {@code quorum 2/3}, or that it has no voter
     */
    public String quorum() {
        return quorum;
    }

    /** Sets {@link #quorum()}. */
    public ClusterNode quorum(String quorum) {
        this.quorum = quorum;
        return this;
    }

    /**
     * Number of replicas
     */
    public int replicaCount() {
        return replicaCount;
    }

    /** Sets {@link #replicaCount()}. */
    public ClusterNode replicaCount(int replicaCount) {
        this.replicaCount = replicaCount;
        return this;
    }

    /**
     * Restarts of its replicas after failures
     */
    public long restarts() {
        return restarts;
    }

    /** Sets {@link #restarts()}. */
    public ClusterNode restarts(long restarts) {
        this.restarts = restarts;
        return this;
    }

    /**
     * Whether it can be stopped without any group losing its quorum
     */
    public boolean safeToStop() {
        return safeToStop;
    }

    /** Sets {@link #safeToStop()}. */
    public ClusterNode safeToStop(boolean safeToStop) {
        this.safeToStop = safeToStop;
        return this;
    }

    /**
     * When its state last changed
     */
    public Instant since() {
        return since;
    }

    /** Sets {@link #since()}. */
    public ClusterNode since(Instant since) {
        this.since = since;
        return this;
    }

    /**
     * The state of a node, as operators see it.
     */
    public NodeState state() {
        return state;
    }

    /** Sets {@link #state()}. */
    public ClusterNode state(NodeState state) {
        this.state = state;
        return this;
    }

    /**
     * Nodes that are up, and that it reaches only through another node
     */
    public List<String> unconnected() {
        return unconnected;
    }

    /** Sets {@link #unconnected()}. */
    public ClusterNode unconnected(List<String> unconnected) {
        this.unconnected = unconnected;
        return this;
    }

    /**
     * Why it cannot be stopped safely, if so
     */
    public String unsafeBecause() {
        return unsafeBecause;
    }

    /** Sets {@link #unsafeBecause()}. */
    public ClusterNode unsafeBecause(String unsafeBecause) {
        this.unsafeBecause = unsafeBecause;
        return this;
    }

    /**
     * Its zone
     */
    public String zone() {
        return zone;
    }

    /** Sets {@link #zone()}. */
    public ClusterNode zone(String zone) {
        this.zone = zone;
        return this;
    }
}
