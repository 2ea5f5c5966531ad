// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The second record of a guest.
 */
public final class GuestMerge {
    @JsonProperty("duplicate_id") private String duplicateId;

    /**
     * The record that ends.
     */
    public String duplicateId() {
        return duplicateId;
    }

    /** Sets {@link #duplicateId()}. */
    public GuestMerge duplicateId(String duplicateId) {
        this.duplicateId = duplicateId;
        return this;
    }
}
