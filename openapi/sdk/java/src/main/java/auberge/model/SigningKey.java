// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A key that signs tokens.
 */
public final class SigningKey {
    @JsonProperty("active_from") private Instant activeFrom;

    @JsonProperty("id") private String id;

    @JsonProperty("purpose") private SigningKeyPurpose purpose;

    @JsonProperty("retired_at") private Instant retiredAt;

    @JsonProperty("state") private KeyState state;

    /**
     * When the key starts to sign.
     */
    public Instant activeFrom() {
        return activeFrom;
    }

    /** Sets {@link #activeFrom()}. */
    public SigningKey activeFrom(Instant activeFrom) {
        this.activeFrom = activeFrom;
        return this;
    }

    /**
     * The key's id, which is in tokens: {@code k4.pid.…} for access tokens, a thumbprint for ID tokens.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public SigningKey id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The kind of token that the key signs.
     */
    public SigningKeyPurpose purpose() {
        return purpose;
    }

    /** Sets {@link #purpose()}. */
    public SigningKey purpose(SigningKeyPurpose purpose) {
        this.purpose = purpose;
        return this;
    }

    /**
     * When the key stops to sign.
     */
    public Instant retiredAt() {
        return retiredAt;
    }

    /** Sets {@link #retiredAt()}. */
    public SigningKey retiredAt(Instant retiredAt) {
        this.retiredAt = retiredAt;
        return this;
    }

    /**
     * Where the key is in its life.
     */
    public KeyState state() {
        return state;
    }

    /** Sets {@link #state()}. */
    public SigningKey state(KeyState state) {
        this.state = state;
        return this;
    }
}
