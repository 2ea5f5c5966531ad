// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The program to upgrade to. {@code auberge upgrade} sends its own release and rules.
 */
public final class ClusterUpgradeBegin {
    @JsonProperty("backup_id") private String backupId;

    @JsonProperty("release") private String release;

    @JsonProperty("services") private List<ServiceRules> services;

    /**
     * The backup that was made for this upgrade, to be shown as the way back
     */
    public String backupId() {
        return backupId;
    }

    /** Sets {@link #backupId()}. */
    public ClusterUpgradeBegin backupId(String backupId) {
        this.backupId = backupId;
        return this;
    }

    /**
     * Its release
     */
    public String release() {
        return release;
    }

    /** Sets {@link #release()}. */
    public ClusterUpgradeBegin release(String release) {
        this.release = release;
        return this;
    }

    /**
     * Its rules. Services that are not listed keep theirs
     */
    public List<ServiceRules> services() {
        return services;
    }

    /** Sets {@link #services()}. */
    public ClusterUpgradeBegin services(List<ServiceRules> services) {
        this.services = services;
        return this;
    }
}
