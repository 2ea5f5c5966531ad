// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A day whose entries never change.
 */
public final class ClosedDay {
    @JsonProperty("date") private LocalDate date;

    @JsonProperty("entry_count") private long entryCount;

    @JsonProperty("hash") private String hash;

    /**
     * The business day.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public ClosedDay date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The number of its entries.
     */
    public long entryCount() {
        return entryCount;
    }

    /** Sets {@link #entryCount()}. */
    public ClosedDay entryCount(long entryCount) {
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
    public ClosedDay hash(String hash) {
        this.hash = hash;
        return this;
    }
}
