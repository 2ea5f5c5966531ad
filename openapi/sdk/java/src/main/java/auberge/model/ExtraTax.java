// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The tax on an extra.
 */
public final class ExtraTax {
    @JsonProperty("included") private Boolean included;

    @JsonProperty("name") private String name;

    @JsonProperty("percent") private double percent;

    /**
     * Whether the price includes it.
     */
    public Boolean included() {
        return included;
    }

    /** Sets {@link #included()}. */
    public ExtraTax included(boolean included) {
        this.included = included;
        return this;
    }

    /**
     * The name on receipts.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public ExtraTax name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Percent, with at most four decimals.
     */
    public double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public ExtraTax percent(double percent) {
        this.percent = percent;
        return this;
    }
}
