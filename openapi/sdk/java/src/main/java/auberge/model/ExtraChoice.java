// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An extra to book.
 */
public final class ExtraChoice {
    @JsonProperty("extra_id") private String extraId;

    @JsonProperty("quantity") private Integer quantity;

    /**
     * One of the hotel's {@code extras}. A compulsory one is ignored.
     */
    public String extraId() {
        return extraId;
    }

    /** Sets {@link #extraId()}. */
    public ExtraChoice extraId(String extraId) {
        this.extraId = extraId;
        return this;
    }

    /**
     * The number of items or persons; 0 is none. By default one item, or all guests aged 2 and over.
     */
    public Integer quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public ExtraChoice quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }
}
