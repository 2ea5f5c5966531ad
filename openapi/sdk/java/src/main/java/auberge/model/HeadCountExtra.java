// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An extra on one night.
 */
public final class HeadCountExtra {
    @JsonProperty("name") private String name;

    @JsonProperty("quantity") private int quantity;

    /**
     * Its name.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public HeadCountExtra name(String name) {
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
    public HeadCountExtra quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }
}
