// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A note for colleagues.
 */
public final class NoteCreate {
    @JsonProperty("about_guest") private Boolean aboutGuest;

    @JsonProperty("text") private String text;

    /**
     * Whether it is about the guest, and not about this stay. The guest's profile lists such notes.
     */
    public Boolean aboutGuest() {
        return aboutGuest;
    }

    /** Sets {@link #aboutGuest()}. */
    public NoteCreate aboutGuest(boolean aboutGuest) {
        this.aboutGuest = aboutGuest;
        return this;
    }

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
