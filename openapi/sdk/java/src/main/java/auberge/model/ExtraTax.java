// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The tax on an extra. Choose one of the hotel's {@code taxes} by its {@code id} alone, or spell one out: it is then added
 * to them, unless they have it. Responses have all members.
 */
public final class ExtraTax {
    @JsonProperty("id") private String id;

    @JsonProperty("included") private Boolean included;

    @JsonProperty("kind") private TaxKind kind;

    @JsonProperty("name") private String name;

    @JsonProperty("percent") private Double percent;

    /**
     * The id of one of the hotel's {@code taxes}. It is ignored if the other members describe another tax.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ExtraTax id(String id) {
        this.id = id;
        return this;
    }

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
     * Its kind, which cannot be {@code tourist}. Absent: {@code vat}.
     */
    public TaxKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public ExtraTax kind(TaxKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The name that guests see. Required, unless there is only an {@code id}.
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
     * Percent, with at most four decimals. Required, unless there is only an {@code id}.
     */
    public Double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public ExtraTax percent(double percent) {
        this.percent = percent;
        return this;
    }
}
