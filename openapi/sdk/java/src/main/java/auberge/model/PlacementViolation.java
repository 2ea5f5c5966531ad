// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A replica that violates a placement rule.
 */
public final class PlacementViolation {
    @JsonProperty("group") private String group;

    @JsonProperty("node") private String node;

    /**
     * {@code reservations/0}
     */
    public String group() {
        return group;
    }

    /** Sets {@link #group()}. */
    public PlacementViolation group(String group) {
        this.group = group;
        return this;
    }

    /**
     * Its node
     */
    public String node() {
        return node;
    }

    /** Sets {@link #node()}. */
    public PlacementViolation node(String node) {
        this.node = node;
        return this;
    }
}
