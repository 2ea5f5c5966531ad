// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * The reason why exchanges fail. They are retried.
 */
public final class ChannelFailure {
    @JsonProperty("detail") private String detail;

    @JsonProperty("kind") private ChannelFailureKind kind;

    @JsonProperty("since") private Instant since;

    /**
     * The error of the channel manager or the network, or the missing scopes. It can be empty.
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public ChannelFailure detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * The cause.
     */
    public ChannelFailureKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ChannelFailure kind(ChannelFailureKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The first of these failures.
     */
    public Instant since() {
        return since;
    }

    /** Sets {@link #since()}. */
    public ChannelFailure since(Instant since) {
        this.since = since;
        return this;
    }
}
