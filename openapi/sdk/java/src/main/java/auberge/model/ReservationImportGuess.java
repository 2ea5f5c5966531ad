// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * An assumption about a file.
 */
public final class ReservationImportGuess {
    @JsonProperty("detail") private String detail;

    @JsonProperty("line_numbers") private List<Long> lineNumbers;

    /**
     * The assumption, as a sentence.
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public ReservationImportGuess detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * The lines of the file that it is about; empty for all.
     */
    public List<Long> lineNumbers() {
        return lineNumbers;
    }

    /** Sets {@link #lineNumbers()}. */
    public ReservationImportGuess lineNumbers(List<Long> lineNumbers) {
        this.lineNumbers = lineNumbers;
        return this;
    }
}
