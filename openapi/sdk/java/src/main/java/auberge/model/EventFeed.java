// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A gap in the feed.
 */
public final class EventFeed {
    @JsonProperty("id") private String id;

    @JsonProperty("missing_since") private Instant missingSince;

    @JsonProperty("object") private String object;

    @JsonProperty("test") private boolean test;

    /**
     * Unique among all objects of this server, and the same in each event of the object.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public EventFeed id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Events between this time and this event may be missing. If it is absent, any earlier event may be.
     */
    public Instant missingSince() {
        return missingSince;
    }

    /** Sets {@link #missingSince()}. */
    public EventFeed missingSince(Instant missingSince) {
        this.missingSince = missingSince;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventFeed object(String object) {
        this.object = object;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventFeed test(boolean test) {
        this.test = test;
        return this;
    }
}
