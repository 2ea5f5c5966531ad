// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A program's rules of a service.
 */
public final class ServiceRules {
    @JsonProperty("rules") private String rules;

    @JsonProperty("service") private String service;

    /**
     * The numbers of the engine's rules and of the service's: {@code 1.2}
     */
    public String rules() {
        return rules;
    }

    /** Sets {@link #rules()}. */
    public ServiceRules rules(String rules) {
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
    public ServiceRules service(String service) {
        this.service = service;
        return this;
    }
}
