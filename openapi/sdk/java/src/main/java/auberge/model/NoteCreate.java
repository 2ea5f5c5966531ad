// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A note for colleagues.
 */
public final class NoteCreate {
    @JsonProperty("text") private String text;

    /**
     * The note. The guest does not see it.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public NoteCreate text(String text) {
        this.text = text;
        return this;
    }
}
