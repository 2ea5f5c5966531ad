// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of an item.
 */
public final class ImportResult {
    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("line") private int line;

    @JsonProperty("problem") private ImportProblem problem;

    @JsonProperty("reference") private String reference;

    @JsonProperty("status") private ImportStatus status;

    @JsonProperty("warnings") private List<HotelWarning> warnings;

    /**
     * The hotel's id, if the item could be read.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public ImportResult hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * The number of the item, from 1: its position in the array, or its line.
     */
    public int line() {
        return line;
    }

    /** Sets {@link #line()}. */
    public ImportResult line(int line) {
        this.line = line;
        return this;
    }

    /**
     * Why it failed.
     */
    public ImportProblem problem() {
        return problem;
    }

    /** Sets {@link #problem()}. */
    public ImportResult problem(ImportProblem problem) {
        this.problem = problem;
        return this;
    }

    /**
     * The hotel's reference, if the item could be read.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public ImportResult reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The outcome.
     */
    public ImportStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ImportResult status(ImportStatus status) {
        this.status = status;
        return this;
    }

    /**
     * Values of the location that do not fit the coordinates. They do not make the item fail. Omitted if there are
     * none.
     */
    public List<HotelWarning> warnings() {
        return warnings;
    }

    /** Sets {@link #warnings()}. */
    public ImportResult warnings(List<HotelWarning> warnings) {
        this.warnings = warnings;
        return this;
    }
}
