// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A completed upgrade.
 */
public final class LastUpgrade {
    @JsonProperty("backup") private String backup;

    @JsonProperty("completed_at") private Instant completedAt;

    @JsonProperty("from_release") private String fromRelease;

    @JsonProperty("steps") private List<String> steps;

    @JsonProperty("to_release") private String toRelease;

    /**
     * The full backup that was made before it: its path on a single machine, its id in a cluster
     */
    public String backup() {
        return backup;
    }

    /** Sets {@link #backup()}. */
    public LastUpgrade backup(String backup) {
        this.backup = backup;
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
    public List<String> steps() {
        return steps;
    }

    /** Sets {@link #steps()}. */
    public LastUpgrade steps(List<String> steps) {
        this.steps = steps;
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
