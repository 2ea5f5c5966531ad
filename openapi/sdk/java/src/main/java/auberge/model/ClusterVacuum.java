// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The progress of removing erased data from the disks
 */
public final class ClusterVacuum {
    @JsonProperty("pending") private List<String> pending;

    @JsonProperty("postponed") private List<String> postponed;

    @JsonProperty("set_aside") private List<String> setAside;

    /**
     * Nodes that are at work. Repeat the request until there are none
     */
    public List<String> pending() {
        return pending;
    }

    /** Sets {@link #pending()}. */
    public ClusterVacuum pending(List<String> pending) {
        this.pending = pending;
        return this;
    }

    /**
     * Nodes and replicas that cannot do it now, with the reason, one line each. They catch up by themselves
     */
    public List<String> postponed() {
        return postponed;
    }

    /** Sets {@link #postponed()}. */
    public ClusterVacuum postponed(List<String> postponed) {
        this.postponed = postponed;
        return this;
    }

    /**
     * Folders with damaged files that may still have the data, each with its node. Delete them yourself
     */
    public List<String> setAside() {
        return setAside;
    }

    /** Sets {@link #setAside()}. */
    public ClusterVacuum setAside(List<String> setAside) {
        this.setAside = setAside;
        return this;
    }
}
