// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A review as the guest writes it.
 */
public final class ReviewCreate {
    @JsonProperty("author") private String author;

    @JsonProperty("score") private int score;

    @JsonProperty("text") private String text;

    @JsonProperty("title") private String title;

    /**
     * The name under which it is published.
     */
    public String author() {
        return author;
    }

    /** Sets {@link #author()}. */
    public ReviewCreate author(String author) {
        this.author = author;
        return this;
    }

    /**
     * How the guest rates the stay, from 1 to 10.
     */
    public int score() {
        return score;
    }

    /** Sets {@link #score()}. */
    public ReviewCreate score(int score) {
        this.score = score;
        return this;
    }

    /**
     * Plain text, unless the guest only rates the stay.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public ReviewCreate text(String text) {
        this.text = text;
        return this;
    }

    /**
     * The title, if there is one.
     */
    public String title() {
        return title;
    }

    /** Sets {@link #title()}. */
    public ReviewCreate title(String title) {
        this.title = title;
        return this;
    }
}
