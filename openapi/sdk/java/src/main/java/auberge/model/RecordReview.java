// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A review in an export.
 */
public final class RecordReview {
    @JsonProperty("author") private String author;

    @JsonProperty("score") private int score;

    @JsonProperty("text") private String text;

    @JsonProperty("title") private String title;

    @JsonProperty("written_at") private Instant writtenAt;

    /**
     * The name under which it is published.
     */
    public String author() {
        return author;
    }

    /** Sets {@link #author()}. */
    public RecordReview author(String author) {
        this.author = author;
        return this;
    }

    /**
     * From 1 to 10.
     */
    public int score() {
        return score;
    }

    /** Sets {@link #score()}. */
    public RecordReview score(int score) {
        this.score = score;
        return this;
    }

    /**
     * Empty if the guest only rated the stay.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public RecordReview text(String text) {
        this.text = text;
        return this;
    }

    /**
     * Empty if there is none.
     */
    public String title() {
        return title;
    }

    /** Sets {@link #title()}. */
    public RecordReview title(String title) {
        this.title = title;
        return this;
    }

    /**
     * When it was written.
     */
    public Instant writtenAt() {
        return writtenAt;
    }

    /** Sets {@link #writtenAt()}. */
    public RecordReview writtenAt(Instant writtenAt) {
        this.writtenAt = writtenAt;
        return this;
    }
}
