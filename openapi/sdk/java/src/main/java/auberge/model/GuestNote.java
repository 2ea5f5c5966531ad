// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A note about a guest.
 */
public final class GuestNote {
    @JsonProperty("at") private Instant at;

    @JsonProperty("by") private String by;

    @JsonProperty("id") private String id;

    @JsonProperty("text") private String text;

    /**
     * When it was written.
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public GuestNote at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * The user or client that wrote it.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public GuestNote by(String by) {
        this.by = by;
        return this;
    }

    /**
     * Identifies it among the notes about the guest.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public GuestNote id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The note.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public GuestNote text(String text) {
        this.text = text;
        return this;
    }
}
