// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A value that was accepted, but is probably wrong.
 */
public final class HotelWarning {
    @JsonProperty("detail") private String detail;

    @JsonProperty("pointer") private String pointer;

    /**
     * Why the value is doubtful.
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public HotelWarning detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * A JSON pointer to the member: {@code /city}, {@code /country} or {@code /time_zone}.
     */
    public String pointer() {
        return pointer;
    }

    /** Sets {@link #pointer()}. */
    public HotelWarning pointer(String pointer) {
        this.pointer = pointer;
        return this;
    }
}
