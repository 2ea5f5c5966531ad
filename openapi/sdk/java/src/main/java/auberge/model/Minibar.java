// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The minibar of a room.
 */
public final class Minibar {
    @JsonProperty("articles") private List<MinibarArticle> articles;

    @JsonProperty("stays") private List<MinibarStay> stays;

    /**
     * The articles that can be posted.
     */
    public List<MinibarArticle> articles() {
        return articles;
    }

    /** Sets {@link #articles()}. */
    public Minibar articles(List<MinibarArticle> articles) {
        this.articles = articles;
        return this;
    }

    /**
     * Those that can be charged: of guests who are in the room, or have left it today. The earliest is first.
     */
    public List<MinibarStay> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public Minibar stays(List<MinibarStay> stays) {
        this.stays = stays;
        return this;
    }
}
