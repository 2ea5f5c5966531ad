// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A rotation of a client's secret.
 */
public final class OAuthClientRotateSecret {
    @JsonProperty("overlap_seconds") private Integer overlapSeconds;

    /**
     * How long the previous secret stays valid, in seconds. Use 0 if it may be known to others.
     */
    public Integer overlapSeconds() {
        return overlapSeconds;
    }

    /** Sets {@link #overlapSeconds()}. */
    public OAuthClientRotateSecret overlapSeconds(int overlapSeconds) {
        this.overlapSeconds = overlapSeconds;
        return this;
    }
}
