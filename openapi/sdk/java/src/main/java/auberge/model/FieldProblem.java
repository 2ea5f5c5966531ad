// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An invalid field.
 */
public final class FieldProblem {
    @JsonProperty("code") private String code;

    @JsonProperty("detail") private String detail;

    @JsonProperty("pointer") private String pointer;

    /**
     * The name of the fault, such as {@code missing} or {@code too-long}, or else {@code invalid}. More names may be added.
     */
    public String code() {
        return code;
    }

    /** Sets {@link #code()}. */
    public FieldProblem code(String code) {
        this.code = code;
        return this;
    }

    /**
     * Why the field is invalid.
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public FieldProblem detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * A JSON pointer into the body, or {@code /NAME} of a parameter.
     */
    public String pointer() {
        return pointer;
    }

    /** Sets {@link #pointer()}. */
    public FieldProblem pointer(String pointer) {
        this.pointer = pointer;
        return this;
    }
}
