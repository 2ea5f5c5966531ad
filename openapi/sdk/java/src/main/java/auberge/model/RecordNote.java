// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A note in an export.
 */
public final class RecordNote {
    @JsonProperty("at") private Instant at;

    @JsonProperty("by") private String by;

    @JsonProperty("text") private String text;

    /**
     * When it was written.
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public RecordNote at(Instant at) {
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
    public RecordNote by(String by) {
        this.by = by;
        return this;
    }

    /**
     * The note.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public RecordNote text(String text) {
        this.text = text;
        return this;
    }
}
