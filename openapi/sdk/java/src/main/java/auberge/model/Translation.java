// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * One of the hotel's texts in another language. It applies wherever the original occurs as a description, or as
 * the name of a room type, a rate plan or an extra.
 */
public final class Translation {
    @JsonProperty("language") private String language;

    @JsonProperty("original") private String original;

    @JsonProperty("text") private String text;

    /**
     * The language of {@code text} (ISO 639-1).
     */
    public String language() {
        return language;
    }

    /** Sets {@link #language()}. */
    public Translation language(String language) {
        this.language = language;
        return this;
    }

    /**
     * The whole text as the hotel has written it.
     */
    public String original() {
        return original;
    }

    /** Sets {@link #original()}. */
    public Translation original(String original) {
        this.original = original;
        return this;
    }

    /**
     * The translated text.
     */
    public String text() {
        return text;
    }

    /** Sets {@link #text()}. */
    public Translation text(String text) {
        this.text = text;
        return this;
    }
}
