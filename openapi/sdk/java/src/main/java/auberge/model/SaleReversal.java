// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * The reversal of a sale and its payment.
 */
public final class SaleReversal {
    @JsonProperty("by") private String by;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("reason") private String reason;

    /**
     * The user or client that has made it.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public SaleReversal by(String by) {
        this.by = by;
        return this;
    }

    /**
     * When it was made.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public SaleReversal createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The business date.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public SaleReversal date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The text that staff has given.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public SaleReversal reason(String reason) {
        this.reason = reason;
        return this;
    }
}
