// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The availability, rates and restrictions of a hotel.
 */
public final class Ari {
    @JsonProperty("currency") private String currency;

    @JsonProperty("inexpressible_rules") private List<InexpressibleRule> inexpressibleRules;

    @JsonProperty("items") private List<AriNight> items;

    /**
     * The currency of all amounts.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public Ari currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The rules by which the total of an offer differs from the sum of its amounts. Set them up at the channel too.
     */
    public List<InexpressibleRule> inexpressibleRules() {
        return inexpressibleRules;
    }

    /** Sets {@link #inexpressibleRules()}. */
    public Ari inexpressibleRules(List<InexpressibleRule> inexpressibleRules) {
        this.inexpressibleRules = inexpressibleRules;
        return this;
    }

    /**
     * By room type, then by rate plan, then by date.
     */
    public List<AriNight> items() {
        return items;
    }

    /** Sets {@link #items()}. */
    public Ari items(List<AriNight> items) {
        this.items = items;
        return this;
    }
}
