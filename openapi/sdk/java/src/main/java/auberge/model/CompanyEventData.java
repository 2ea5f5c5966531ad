// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The object after the event.
 */
public final class CompanyEventData {
    @JsonProperty("object") private EventCompany object;

    /**
     * A company, without its details.
     */
    public EventCompany object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public CompanyEventData object(EventCompany object) {
        this.object = object;
        return this;
    }
}
