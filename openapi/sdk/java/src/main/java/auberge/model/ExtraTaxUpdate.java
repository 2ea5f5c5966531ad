// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class ExtraTaxUpdate {
    @JsonProperty("id") private Optional<String> id;

    @JsonProperty("included") private Boolean included;

    @JsonProperty("kind") private Optional<TaxKind> kind;

    @JsonProperty("name") private Optional<String> name;

    @JsonProperty("percent") private Optional<Double> percent;

    /**
     * The id of one of the hotel's {@code taxes}. It is ignored if the other members describe another tax.
     */
    public ExtraTaxUpdate id(String id) {
        this.id = Optional.ofNullable(id);
        return this;
    }

    /**
     * Whether the price includes it.
     */
    public ExtraTaxUpdate included(boolean included) {
        this.included = included;
        return this;
    }

    /**
     * Its kind, which cannot be {@code tourist}. Absent: {@code vat}.
     */
    public ExtraTaxUpdate kind(TaxKind kind) {
        this.kind = Optional.ofNullable(kind);
        return this;
    }

    /**
     * The name that guests see. Required, unless there is only an {@code id}.
     */
    public ExtraTaxUpdate name(String name) {
        this.name = Optional.ofNullable(name);
        return this;
    }

    /**
     * Percent, with at most four decimals. Required, unless there is only an {@code id}.
     */
    public ExtraTaxUpdate percent(Double percent) {
        this.percent = Optional.ofNullable(percent);
        return this;
    }
}
