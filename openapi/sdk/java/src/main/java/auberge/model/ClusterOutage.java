// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Groups have lost their majority.
 */
public final class ClusterOutage {
    @JsonProperty("any_of") private List<String> anyOf;

    @JsonProperty("groups") private List<LostGroup> groups;

    @JsonProperty("missing_nodes") private List<String> missingNodes;

    @JsonProperty("not_working") private List<String> notWorking;

    @JsonProperty("working") private List<String> working;

    /**
     * Nodes of which a single one is enough: once it is started, every group has a majority. Empty if more than one
     * is needed
     */
    public List<String> anyOf() {
        return anyOf;
    }

    /** Sets {@link #anyOf()}. */
    public ClusterOutage anyOf(List<String> anyOf) {
        this.anyOf = anyOf;
        return this;
    }

    /**
     * The groups without a majority, in the order in which they would be recovered
     */
    public List<LostGroup> groups() {
        return groups;
    }

    /** Sets {@link #groups()}. */
    public ClusterOutage groups(List<LostGroup> groups) {
        this.groups = groups;
        return this;
    }

    /**
     * Nodes that cannot be reached and have voters of these groups. Nothing is lost if they are started again. Empty
     * if the groups have quarantined replicas instead
     */
    public List<String> missingNodes() {
        return missingNodes;
    }

    /** Sets {@link #missingNodes()}. */
    public ClusterOutage missingNodes(List<String> missingNodes) {
        this.missingNodes = missingNodes;
        return this;
    }

    /**
     * Services that do not work, or work for some keys only
     */
    public List<String> notWorking() {
        return notWorking;
    }

    /** Sets {@link #notWorking()}. */
    public ClusterOutage notWorking(List<String> notWorking) {
        this.notWorking = notWorking;
        return this;
    }

    /**
     * Services that work
     */
    public List<String> working() {
        return working;
    }

    /** Sets {@link #working()}. */
    public ClusterOutage working(List<String> working) {
        this.working = working;
        return this;
    }
}
