// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A completed upgrade.
 */
public final class LastUpgrade {
    @JsonProperty("backup_name") private String backupName;

    @JsonProperty("completed_at") private Instant completedAt;

    @JsonProperty("from_release") private String fromRelease;

    @JsonProperty("step_descriptions") private List<String> stepDescriptions;

    @JsonProperty("to_release") private String toRelease;

    /**
     * The full backup that was made before it: its path on a single machine, its id in a cluster
     */
    public String backupName() {
        return backupName;
    }

    /** Sets {@link #backupName()}. */
    public LastUpgrade backupName(String backupName) {
        this.backupName = backupName;
        return this;
    }

    /**
     * When it was completed
     */
    public Instant completedAt() {
        return completedAt;
    }

    /** Sets {@link #completedAt()}. */
    public LastUpgrade completedAt(Instant completedAt) {
        this.completedAt = completedAt;
        return this;
    }

    /**
     * The release before it
     */
    public String fromRelease() {
        return fromRelease;
    }

    /** Sets {@link #fromRelease()}. */
    public LastUpgrade fromRelease(String fromRelease) {
        this.fromRelease = fromRelease;
        return this;
    }

    /**
     * Its steps, one line each
     */
    public List<String> stepDescriptions() {
        return stepDescriptions;
    }

    /** Sets {@link #stepDescriptions()}. */
    public LastUpgrade stepDescriptions(List<String> stepDescriptions) {
        this.stepDescriptions = stepDescriptions;
        return this;
    }

    /**
     * The release after it
     */
    public String toRelease() {
        return toRelease;
    }

    /** Sets {@link #toRelease()}. */
    public LastUpgrade toRelease(String toRelease) {
        this.toRelease = toRelease;
        return this;
    }
}
