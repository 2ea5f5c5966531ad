// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * An event in the history of a resource.
 */
public final class TimelineEntry {
    @JsonProperty("at") private Instant at;

    @JsonProperty("stay_id") private String stayId;

    @JsonProperty("what") private String what;

    /**
     * The time of the event.
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public TimelineEntry at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * Of a reservation: the room, if it happened to one of several.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public TimelineEntry stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }

    /**
     * The kind of event, such as {@code held}, {@code confirmed} or {@code cancelled}.
     */
    public String what() {
        return what;
    }

    /** Sets {@link #what()}. */
    public TimelineEntry what(String what) {
        this.what = what;
        return this;
    }
}
