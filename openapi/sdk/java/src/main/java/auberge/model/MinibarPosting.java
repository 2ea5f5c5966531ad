// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The articles that guests have taken from a minibar.
 */
public final class MinibarPosting {
    @JsonProperty("articles") private List<ConsumedArticle> articles;

    @JsonProperty("first_night") private LocalDate firstNight;

    /**
     * Of the minibar's {@code articles}.
     */
    public List<ConsumedArticle> articles() {
        return articles;
    }

    /** Sets {@link #articles()}. */
    public MinibarPosting articles(List<ConsumedArticle> articles) {
        this.articles = articles;
        return this;
    }

    /**
     * That of one of the minibar's {@code stays}, so that the next guests are never charged in its place.
     */
    public LocalDate firstNight() {
        return firstNight;
    }

    /** Sets {@link #firstNight()}. */
    public MinibarPosting firstNight(LocalDate firstNight) {
        this.firstNight = firstNight;
        return this;
    }
}
