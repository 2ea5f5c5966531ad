// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of changing the settings, or of a dry run.
 */
public final class ClusterSettingsChange {
    @JsonProperty("at_risk") private List<GroupAtRisk> atRisk;

    @JsonProperty("changes") private List<SettingChange> changes;

    @JsonProperty("dry_run") private boolean dryRun;

    @JsonProperty("plan") private List<PlannedMove> plan;

    @JsonProperty("violates_placement") private List<PlacementViolation> violatesPlacement;

    /**
     * Groups that are left without a spare replica. If there are any, the operation needs {@code force}
     */
    public List<GroupAtRisk> atRisk() {
        return atRisk;
    }

    /** Sets {@link #atRisk()}. */
    public ClusterSettingsChange atRisk(List<GroupAtRisk> atRisk) {
        this.atRisk = atRisk;
        return this;
    }

    /**
     * The settings that change; empty if all have the requested values already
     */
    public List<SettingChange> changes() {
        return changes;
    }

    /** Sets {@link #changes()}. */
    public ClusterSettingsChange changes(List<SettingChange> changes) {
        this.changes = changes;
        return this;
    }

    /**
     * Whether this is a dry run: nothing was changed
     */
    public boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public ClusterSettingsChange dryRun(boolean dryRun) {
        this.dryRun = dryRun;
        return this;
    }

    /**
     * The moves that follow and can start at once; the rest follows when these are done
     */
    public List<PlannedMove> plan() {
        return plan;
    }

    /** Sets {@link #plan()}. */
    public ClusterSettingsChange plan(List<PlannedMove> plan) {
        this.plan = plan;
        return this;
    }

    /**
     * Replicas that violate a placement rule and remain where they are, because no other node may take them
     */
    public List<PlacementViolation> violatesPlacement() {
        return violatesPlacement;
    }

    /** Sets {@link #violatesPlacement()}. */
    public ClusterSettingsChange violatesPlacement(List<PlacementViolation> violatesPlacement) {
        this.violatesPlacement = violatesPlacement;
        return this;
    }
}
