// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The rules that the cluster runs, and the upgrade in progress.
 */
public final class ClusterUpgrade {
    @JsonProperty("last") private LastUpgrade last;

    @JsonProperty("nodes") private List<NodeProgram> nodes;

    @JsonProperty("nodes_to_restart") private List<String> nodesToRestart;

    @JsonProperty("obstacles") private List<String> obstacles;

    @JsonProperty("release") private String release;

    @JsonProperty("services") private List<ActiveRules> services;

    @JsonProperty("single_node") private boolean singleNode;

    @JsonProperty("state") private ClusterUpgradeState state;

    /**
     * The last completed upgrade, as the node that answers has recorded it
     */
    public LastUpgrade last() {
        return last;
    }

    /** Sets {@link #last()}. */
    public ClusterUpgrade last(LastUpgrade last) {
        this.last = last;
        return this;
    }

    /**
     * The program of each node, sorted by name
     */
    public List<NodeProgram> nodes() {
        return nodes;
    }

    /** Sets {@link #nodes()}. */
    public ClusterUpgrade nodes(List<NodeProgram> nodes) {
        this.nodes = nodes;
        return this;
    }

    /**
     * The nodes that still have to restart with the new program
     */
    public List<String> nodesToRestart() {
        return nodesToRestart;
    }

    /** Sets {@link #nodesToRestart()}. */
    public ClusterUpgrade nodesToRestart(List<String> nodesToRestart) {
        this.nodesToRestart = nodesToRestart;
        return this;
    }

    /**
     * Why the new rules are not activated yet: one line for each group
     */
    public List<String> obstacles() {
        return obstacles;
    }

    /** Sets {@link #obstacles()}. */
    public ClusterUpgrade obstacles(List<String> obstacles) {
        this.obstacles = obstacles;
        return this;
    }

    /**
     * The release that the upgrade in progress leads to
     */
    public String release() {
        return release;
    }

    /** Sets {@link #release()}. */
    public ClusterUpgrade release(String release) {
        this.release = release;
        return this;
    }

    /**
     * The active rules of each service, sorted by name
     */
    public List<ActiveRules> services() {
        return services;
    }

    /** Sets {@link #services()}. */
    public ClusterUpgrade services(List<ActiveRules> services) {
        this.services = services;
        return this;
    }

    /**
     * Whether this is a single machine, which is upgraded by restarting it with the new program
     */
    public boolean singleNode() {
        return singleNode;
    }

    /** Sets {@link #singleNode()}. */
    public ClusterUpgrade singleNode(boolean singleNode) {
        this.singleNode = singleNode;
        return this;
    }

    /**
     * The state of an upgrade.
     */
    public ClusterUpgradeState state() {
        return state;
    }

    /** Sets {@link #state()}. */
    public ClusterUpgrade state(ClusterUpgradeState state) {
        this.state = state;
        return this;
    }
}
