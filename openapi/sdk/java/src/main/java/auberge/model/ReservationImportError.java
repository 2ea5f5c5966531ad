// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A reason why a file cannot be imported.
 */
public final class ReservationImportError {
    @JsonProperty("column") private String column;

    @JsonProperty("detail") private String detail;

    @JsonProperty("line") private int line;

    @JsonProperty("settled_by") private String settledBy;

    @JsonProperty("value") private String value;

    /**
     * The column; absent if the error is about the whole line.
     */
    public String column() {
        return column;
    }

    /** Sets {@link #column()}. */
    public ReservationImportError column(String column) {
        this.column = column;
        return this;
    }

    /**
     * The reason.
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public ReservationImportError detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * The line of the file, from 1.
     */
    public int line() {
        return line;
    }

    /** Sets {@link #line()}. */
    public ReservationImportError line(int line) {
        this.line = line;
        return this;
    }

    /**
     * The member of the request that can settle it, such as {@code values} or {@code date_order}; absent if the file has to
     * change.
     */
    public String settledBy() {
        return settledBy;
    }

    /** Sets {@link #settledBy()}. */
    public ReservationImportError settledBy(String settledBy) {
        this.settledBy = settledBy;
        return this;
    }

    /**
     * The value that needs a meaning in {@code values}.
     */
    public String value() {
        return value;
    }

    /** Sets {@link #value()}. */
    public ReservationImportError value(String value) {
        this.value = value;
        return this;
    }
}
