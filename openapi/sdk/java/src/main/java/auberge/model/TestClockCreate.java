// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A test clock to create.
 */
public final class TestClockCreate {
    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("now") private Instant now;

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public TestClockCreate hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * Advances the clock to this time at once. If omitted, it shows the server's time.
     */
    public Instant now() {
        return now;
    }

    /** Sets {@link #now()}. */
    public TestClockCreate now(Instant now) {
        this.now = now;
        return this;
    }
}
