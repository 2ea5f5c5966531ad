// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An article with a price.
 */
public final class MinibarArticle {
    @JsonProperty("amount") private long amount;

    @JsonProperty("currency") private String currency;

    @JsonProperty("extra_id") private String extraId;

    @JsonProperty("name") private String name;

    /**
     * Its price in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public MinibarArticle amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The currency of {@code amount} (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public MinibarArticle currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The article.
     */
    public String extraId() {
        return extraId;
    }

    /** Sets {@link #extraId()}. */
    public MinibarArticle extraId(String extraId) {
        this.extraId = extraId;
        return this;
    }

    /**
     * Its name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public MinibarArticle name(String name) {
        this.name = name;
        return this;
    }
}
