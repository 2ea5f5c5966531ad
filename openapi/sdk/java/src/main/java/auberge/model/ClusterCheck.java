// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of a check
 */
public final class ClusterCheck {
    @JsonProperty("checked_group_count") private int checkedGroupCount;

    @JsonProperty("checking") private String checking;

    @JsonProperty("group_count") private int groupCount;

    @JsonProperty("next_id") private String nextId;

    @JsonProperty("not_checked") private List<String> notChecked;

    @JsonProperty("replica_count") private int replicaCount;

    @JsonProperty("rows") private long rows;

    @JsonProperty("seconds") private double seconds;

    @JsonProperty("violations") private List<String> violations;

    /**
     * Number of groups that were checked
     */
    public int checkedGroupCount() {
        return checkedGroupCount;
    }

    /** Sets {@link #checkedGroupCount()}. */
    public ClusterCheck checkedGroupCount(int checkedGroupCount) {
        this.checkedGroupCount = checkedGroupCount;
        return this;
    }

    /**
     * The group that is being checked
     */
    public String checking() {
        return checking;
    }

    /** Sets {@link #checking()}. */
    public ClusterCheck checking(String checking) {
        this.checking = checking;
        return this;
    }

    /**
     * Number of all groups
     */
    public int groupCount() {
        return groupCount;
    }

    /** Sets {@link #groupCount()}. */
    public ClusterCheck groupCount(int groupCount) {
        this.groupCount = groupCount;
        return this;
    }

    /**
     * Present while the check is in progress: repeat the request with this {@code id}
     */
    public String nextId() {
        return nextId;
    }

    /** Sets {@link #nextId()}. */
    public ClusterCheck nextId(String nextId) {
        this.nextId = nextId;
        return this;
    }

    /**
     * Skipped checks, with the reason, one line each
     */
    public List<String> notChecked() {
        return notChecked;
    }

    /** Sets {@link #notChecked()}. */
    public ClusterCheck notChecked(List<String> notChecked) {
        this.notChecked = notChecked;
        return this;
    }

    /**
     * Number of replicas that were compared
     */
    public int replicaCount() {
        return replicaCount;
    }

    /** Sets {@link #replicaCount()}. */
    public ClusterCheck replicaCount(int replicaCount) {
        this.replicaCount = replicaCount;
        return this;
    }

    /**
     * Number of rows that were read on a replica of each group
     */
    public long rows() {
        return rows;
    }

    /** Sets {@link #rows()}. */
    public ClusterCheck rows(long rows) {
        this.rows = rows;
        return this;
    }

    /**
     * Duration of the check in seconds
     */
    public double seconds() {
        return seconds;
    }

    /** Sets {@link #seconds()}. */
    public ClusterCheck seconds(double seconds) {
        this.seconds = seconds;
        return this;
    }

    /**
     * Violated invariants, damaged replicas, and differences between replicas, one line each
     */
    public List<String> violations() {
        return violations;
    }

    /** Sets {@link #violations()}. */
    public ClusterCheck violations(List<String> violations) {
        this.violations = violations;
        return this;
    }
}
