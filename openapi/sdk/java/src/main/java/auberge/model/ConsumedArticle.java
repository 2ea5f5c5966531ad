// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An article that guests have taken.
 */
public final class ConsumedArticle {
    @JsonProperty("extra_id") private String extraId;

    @JsonProperty("quantity") private Integer quantity;

    /**
     * The article.
     */
    public String extraId() {
        return extraId;
    }

    /** Sets {@link #extraId()}. */
    public ConsumedArticle extraId(String extraId) {
        this.extraId = extraId;
        return this;
    }

    /**
     * How many of it.
     */
    public Integer quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public ConsumedArticle quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }
}
