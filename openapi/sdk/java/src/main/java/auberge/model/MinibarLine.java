// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An article on a folio.
 */
public final class MinibarLine {
    @JsonProperty("line_number") private int lineNumber;

    @JsonProperty("name") private String name;

    @JsonProperty("quantity") private int quantity;

    @JsonProperty("reversible") private boolean reversible;

    /**
     * Its line on the folio.
     */
    public int lineNumber() {
        return lineNumber;
    }

    /** Sets {@link #lineNumber()}. */
    public MinibarLine lineNumber(int lineNumber) {
        this.lineNumber = lineNumber;
        return this;
    }

    /**
     * The name of the article.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public MinibarLine name(String name) {
        this.name = name;
        return this;
    }

    /**
     * How many of it.
     */
    public int quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public MinibarLine quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * Whether you have posted it, and it is neither paid nor invoiced.
     */
    public boolean reversible() {
        return reversible;
    }

    /** Sets {@link #reversible()}. */
    public MinibarLine reversible(boolean reversible) {
        this.reversible = reversible;
        return this;
    }
}
