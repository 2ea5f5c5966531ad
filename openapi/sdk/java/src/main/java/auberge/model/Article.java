// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An item that staff posts to bills, such as a drink from the minibar. Guests cannot book it.
 */
public final class Article {
    @JsonProperty("amount") private long amount;

    @JsonProperty("id") private String id;

    @JsonProperty("liability") private Liability liability;

    @JsonProperty("name") private String name;

    @JsonProperty("tax") private ExtraTax tax;

    /**
     * The price of one, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Article amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Its id, by which it is posted to a folio like an extra. Send it again with a new name. Absent: that of the
     * stored item with the same name, or else a new one.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Article id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Set if the hotel owes its price to somebody else. It is then no revenue, has no tax, cannot be discounted, and
     * can be posted with any amount.
     */
    public Liability liability() {
        return liability;
    }

    /** Sets {@link #liability()}. */
    public Article liability(Liability liability) {
        this.liability = liability;
        return this;
    }

    /**
     * The name on bills; unique among the hotel's articles and extras.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public Article name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Its only tax: one of the hotel's {@code taxes}, whose changes it follows.
     */
    public ExtraTax tax() {
        return tax;
    }

    /** Sets {@link #tax()}. */
    public Article tax(ExtraTax tax) {
        this.tax = tax;
        return this;
    }
}
