// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The rules that the groups of a service run.
 */
public final class ActiveRules {
    @JsonProperty("next_rules") private String nextRules;

    @JsonProperty("rules") private String rules;

    @JsonProperty("service") private String service;

    /**
     * The number that the upgrade leads to; absent if it does not change these rules
     */
    public String nextRules() {
        return nextRules;
    }

    /** Sets {@link #nextRules()}. */
    public ActiveRules nextRules(String nextRules) {
        this.nextRules = nextRules;
        return this;
    }

    /**
     * Their number; the lowest one while its groups differ
     */
    public String rules() {
        return rules;
    }

    /** Sets {@link #rules()}. */
    public ActiveRules rules(String rules) {
        this.rules = rules;
        return this;
    }

    /**
     * {@code reservations}
     */
    public String service() {
        return service;
    }

    /** Sets {@link #service()}. */
    public ActiveRules service(String service) {
        this.service = service;
        return this;
    }
}
