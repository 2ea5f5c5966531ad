// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * The result of the last check of a group. Each group is checked once a day
 */
public final class GroupCheck {
    @JsonProperty("at") private Instant at;

    @JsonProperty("not_checked") private List<String> notChecked;

    @JsonProperty("violations") private List<String> violations;

    /**
     * When it ended
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public GroupCheck at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * Skipped checks, with the reason, one line each
     */
    public List<String> notChecked() {
        return notChecked;
    }

    /** Sets {@link #notChecked()}. */
    public GroupCheck notChecked(List<String> notChecked) {
        this.notChecked = notChecked;
        return this;
    }

    /**
     * Violated invariants, damaged replicas, and differences between replicas, one line each
     */
    public List<String> violations() {
        return violations;
    }

    /** Sets {@link #violations()}. */
    public GroupCheck violations(List<String> violations) {
        this.violations = violations;
        return this;
    }
}
