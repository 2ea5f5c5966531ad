// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Query parameters.
 */
public final class CheckClusterParams {
    @JsonProperty("id") private String id;

    /**
     * Continues the check whose response had this {@code next_id}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public CheckClusterParams id(String id) {
        this.id = id;
        return this;
    }
}
