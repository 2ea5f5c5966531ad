// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of beginning an upgrade, or of a dry run.
 */
public final class ClusterUpgradePlan {
    @JsonProperty("backup_id") private String backupId;

    @JsonProperty("dry_run") private boolean dryRun;

    @JsonProperty("nodes_to_restart") private List<String> nodesToRestart;

    @JsonProperty("repeated") private boolean repeated;

    @JsonProperty("services") private List<ActiveRules> services;

    /**
     * The backup that was made for this upgrade
     */
    public String backupId() {
        return backupId;
    }

    /** Sets {@link #backupId()}. */
    public ClusterUpgradePlan backupId(String backupId) {
        this.backupId = backupId;
        return this;
    }

    /**
     * Whether this is a dry run: nothing was changed
     */
    public boolean dryRun() {
        return dryRun;
    }

    /** Sets {@link #dryRun()}. */
    public ClusterUpgradePlan dryRun(boolean dryRun) {
        this.dryRun = dryRun;
        return this;
    }

    /**
     * The nodes that have to restart with the new program during the pause
     */
    public List<String> nodesToRestart() {
        return nodesToRestart;
    }

    /** Sets {@link #nodesToRestart()}. */
    public ClusterUpgradePlan nodesToRestart(List<String> nodesToRestart) {
        this.nodesToRestart = nodesToRestart;
        return this;
    }

    /**
     * Whether groups were behind the barriers of this upgrade already
     */
    public boolean repeated() {
        return repeated;
    }

    /** Sets {@link #repeated()}. */
    public ClusterUpgradePlan repeated(boolean repeated) {
        this.repeated = repeated;
        return this;
    }

    /**
     * The services whose rules change, and which pause. If there are none, restart the nodes one at a time
     */
    public List<ActiveRules> services() {
        return services;
    }

    /** Sets {@link #services()}. */
    public ClusterUpgradePlan services(List<ActiveRules> services) {
        this.services = services;
        return this;
    }
}
