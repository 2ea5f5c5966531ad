// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The action that staff took to resolve a difference.
 */
public final class FindingResolve {
    @JsonProperty("note") private String note;

    /**
     * For example {@code Second charge refunded at the bank on 24 November}.
     */
    public String note() {
        return note;
    }

    /** Sets {@link #note()}. */
    public FindingResolve note(String note) {
        this.note = note;
        return this;
    }
}
