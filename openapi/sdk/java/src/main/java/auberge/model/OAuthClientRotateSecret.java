// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A rotation of a client's secret.
 */
public final class OAuthClientRotateSecret {
    @JsonProperty("overlap_secs") private Integer overlapSecs;

    /**
     * How long the previous secret stays valid, in seconds: 0 to 2592000 (30 days). The default is 86400 (a day).
     * Use 0 if the previous secret may be known to others.
     */
    public Integer overlapSecs() {
        return overlapSecs;
    }

    /** Sets {@link #overlapSecs()}. */
    public OAuthClientRotateSecret overlapSecs(int overlapSecs) {
        this.overlapSecs = overlapSecs;
        return this;
    }
}
