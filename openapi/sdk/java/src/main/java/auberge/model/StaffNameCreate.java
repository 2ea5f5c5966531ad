// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The new name of a colleague.
 */
public final class StaffNameCreate {
    @JsonProperty("name") private String name;

    /**
     * The name
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public StaffNameCreate name(String name) {
        this.name = name;
        return this;
    }
}
