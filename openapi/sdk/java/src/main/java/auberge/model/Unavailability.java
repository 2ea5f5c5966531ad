// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Why a stay has no offers. Of the reasons of several room types and rate plans, it is the one that is easiest
 * to overcome.
 */
public final class Unavailability {
    @JsonProperty("detail") private String detail;

    @JsonProperty("reason") private String reason;

    /**
     * The reason as an English sentence, with its date or its number of nights.
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public Unavailability detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * The kind of reason. With {@code too_few_rooms}, some rooms are free, but fewer than were requested.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public Unavailability reason(String reason) {
        this.reason = reason;
        return this;
    }
}
