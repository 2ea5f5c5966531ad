// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An invalid field.
 */
public final class ImportFault {
    @JsonProperty("code") private String code;

    @JsonProperty("detail") private String detail;

    @JsonProperty("pointer") private String pointer;

    /**
     * The name of the fault, for programs: {@code missing}, {@code too-long}.
     */
    public String code() {
        return code;
    }

    /** Sets {@link #code()}. */
    public ImportFault code(String code) {
        this.code = code;
        return this;
    }

    /**
     * Why the value is invalid.
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public ImportFault detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * A JSON pointer into the item.
     */
    public String pointer() {
        return pointer;
    }

    /** Sets {@link #pointer()}. */
    public ImportFault pointer(String pointer) {
        this.pointer = pointer;
        return this;
    }
}
