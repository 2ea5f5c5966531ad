// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class GetBooksArchiveParams {
    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("without_pdfs") private Boolean withoutPdfs;

    /**
     * The first day
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public GetBooksArchiveParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last day, included
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public GetBooksArchiveParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * Leaves out the PDFs of invoices, which take most of the time
     */
    public Boolean withoutPdfs() {
        return withoutPdfs;
    }

    /** Sets {@link #withoutPdfs()}. */
    public GetBooksArchiveParams withoutPdfs(boolean withoutPdfs) {
        this.withoutPdfs = withoutPdfs;
        return this;
    }
}
