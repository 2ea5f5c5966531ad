// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Why an item failed: the problem that a request for it alone would have returned.
 */
public final class ImportProblem {
    @JsonProperty("detail") private String detail;

    @JsonProperty("errors") private List<ImportFault> errors;

    @JsonProperty("status") private int status;

    @JsonProperty("title") private String title;

    @JsonProperty("type") private String type;

    /**
     * The details of this occurrence.
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public ImportProblem detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * The invalid fields.
     */
    public List<ImportFault> errors() {
        return errors;
    }

    /** Sets {@link #errors()}. */
    public ImportProblem errors(List<ImportFault> errors) {
        this.errors = errors;
        return this;
    }

    /**
     * The HTTP status.
     */
    public int status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ImportProblem status(int status) {
        this.status = status;
        return this;
    }

    /**
     * The type of problem in few words.
     */
    public String title() {
        return title;
    }

    /** Sets {@link #title()}. */
    public ImportProblem title(String title) {
        this.title = title;
        return this;
    }

    /**
     * The type of problem, as a relative URI.
     */
    public String type() {
        return type;
    }

    /** Sets {@link #type()}. */
    public ImportProblem type(String type) {
        this.type = type;
        return this;
    }
}
