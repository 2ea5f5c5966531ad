// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An item that staff posts to bills, such as a drink from the minibar. Guests cannot book it.
 */
public final class ArticleCreate {
    @JsonProperty("amount") private long amount;

    @JsonProperty("name") private String name;

    @JsonProperty("tax") private ExtraTax tax;

    /**
     * The price of one, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ArticleCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The name on bills; unique among the property's articles and extras.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public ArticleCreate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Its only tax: one of the property's {@code taxes}, whose changes it follows.
     */
    public ExtraTax tax() {
        return tax;
    }

    /** Sets {@link #tax()}. */
    public ArticleCreate tax(ExtraTax tax) {
        this.tax = tax;
        return this;
    }
}
