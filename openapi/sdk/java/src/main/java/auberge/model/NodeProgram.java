// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The program that a node runs, or ran last.
 */
public final class NodeProgram {
    @JsonProperty("node") private String node;

    @JsonProperty("release") private String release;

    @JsonProperty("services") private List<ServiceRules> services;

    @JsonProperty("up") private boolean up;

    /**
     * The node's name
     */
    public String node() {
        return node;
    }

    /** Sets {@link #node()}. */
    public NodeProgram node(String node) {
        this.node = node;
        return this;
    }

    /**
     * The program's release
     */
    public String release() {
        return release;
    }

    /** Sets {@link #release()}. */
    public NodeProgram release(String release) {
        this.release = release;
        return this;
    }

    /**
     * The program's rules; empty on a single machine
     */
    public List<ServiceRules> services() {
        return services;
    }

    /** Sets {@link #services()}. */
    public NodeProgram services(List<ServiceRules> services) {
        this.services = services;
        return this;
    }

    /**
     * Whether it can be reached
     */
    public boolean up() {
        return up;
    }

    /** Sets {@link #up()}. */
    public NodeProgram up(boolean up) {
        this.up = up;
        return this;
    }
}
