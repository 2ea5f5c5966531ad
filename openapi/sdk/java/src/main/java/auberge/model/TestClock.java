// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * The clock of a hotel for tests. It goes on at the normal pace, and can be advanced.
 */
public final class TestClock {
    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("now") private Instant now;

    /**
     * When it was created, by the server's time.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public TestClock createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public TestClock hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * The time at the hotel.
     */
    public Instant now() {
        return now;
    }

    /** Sets {@link #now()}. */
    public TestClock now(Instant now) {
        this.now = now;
        return this;
    }
}
