// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A cancellation policy that rate plans choose by its name.
 */
public final class NamedCancellationRule {
    @JsonProperty("cancellation") private CancellationRule cancellation;

    @JsonProperty("name") private String name;

    /**
     * The terms.
     */
    public CancellationRule cancellation() {
        return cancellation;
    }

    /** Sets {@link #cancellation()}. */
    public NamedCancellationRule cancellation(CancellationRule cancellation) {
        this.cancellation = cancellation;
        return this;
    }

    /**
     * Unique within the hotel. Guests do not see it.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public NamedCancellationRule name(String name) {
        this.name = name;
        return this;
    }
}
