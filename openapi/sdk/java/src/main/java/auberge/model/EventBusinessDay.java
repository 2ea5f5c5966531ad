// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A closed day of the books.
 */
public final class EventBusinessDay {
    @JsonProperty("date") private LocalDate date;

    @JsonProperty("entry_count") private long entryCount;

    @JsonProperty("hash") private String hash;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("object") private String object;

    @JsonProperty("test") private boolean test;

    /**
     * Its date.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public EventBusinessDay date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The number of its entries in the journal.
     */
    public long entryCount() {
        return entryCount;
    }

    /** Sets {@link #entryCount()}. */
    public EventBusinessDay entryCount(long entryCount) {
        this.entryCount = entryCount;
        return this;
    }

    /**
     * SHA-256 of its entries, its statistics and the hash of the day before, in hexadecimal.
     */
    public String hash() {
        return hash;
    }

    /** Sets {@link #hash()}. */
    public EventBusinessDay hash(String hash) {
        this.hash = hash;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventBusinessDay hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * Unique among all objects of this server, and the same in each event of the object.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public EventBusinessDay id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventBusinessDay object(String object) {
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
    public EventBusinessDay test(boolean test) {
        this.test = test;
        return this;
    }
}
