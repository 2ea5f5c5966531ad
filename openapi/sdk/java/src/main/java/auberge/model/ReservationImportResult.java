// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of an import.
 */
public final class ReservationImportResult {
    @JsonProperty("created") private int created;

    @JsonProperty("errors") private List<ReservationImportError> errors;

    @JsonProperty("guesses") private List<ReservationImportGuess> guesses;

    @JsonProperty("imported") private boolean imported;

    @JsonProperty("line_results") private List<ReservationImportLine> lineResults;

    @JsonProperty("overbooked_lines") private List<Long> overbookedLines;

    @JsonProperty("unchanged") private int unchanged;

    @JsonProperty("unread_columns") private List<String> unreadColumns;

    @JsonProperty("warnings") private List<ReservationImportGuess> warnings;

    /**
     * The number of valid reservations that are new.
     */
    public int created() {
        return created;
    }

    /** Sets {@link #created()}. */
    public ReservationImportResult created(int created) {
        this.created = created;
        return this;
    }

    /**
     * The rows that cannot be imported.
     */
    public List<ReservationImportError> errors() {
        return errors;
    }

    /** Sets {@link #errors()}. */
    public ReservationImportResult errors(List<ReservationImportError> errors) {
        this.errors = errors;
        return this;
    }

    /**
     * The columns, values and notations that were recognised, and the rows and values that were left out.
     */
    public List<ReservationImportGuess> guesses() {
        return guesses;
    }

    /** Sets {@link #guesses()}. */
    public ReservationImportResult guesses(List<ReservationImportGuess> guesses) {
        this.guesses = guesses;
        return this;
    }

    /**
     * Whether the rows were recorded: false for a dry run, and if there are {@code errors}.
     */
    public boolean imported() {
        return imported;
    }

    /** Sets {@link #imported()}. */
    public ReservationImportResult imported(boolean imported) {
        this.imported = imported;
        return this;
    }

    /**
     * What becomes of each line that has data.
     */
    public List<ReservationImportLine> lineResults() {
        return lineResults;
    }

    /** Sets {@link #lineResults()}. */
    public ReservationImportResult lineResults(List<ReservationImportLine> lineResults) {
        this.lineResults = lineResults;
        return this;
    }

    /**
     * The lines whose stays have overbooked a night.
     */
    public List<Long> overbookedLines() {
        return overbookedLines;
    }

    /** Sets {@link #overbookedLines()}. */
    public ReservationImportResult overbookedLines(List<Long> overbookedLines) {
        this.overbookedLines = overbookedLines;
        return this;
    }

    /**
     * The number of reservations that the hotel has already.
     */
    public int unchanged() {
        return unchanged;
    }

    /** Sets {@link #unchanged()}. */
    public ReservationImportResult unchanged(int unchanged) {
        this.unchanged = unchanged;
        return this;
    }

    /**
     * The headings of the columns that are not imported. {@code columns} can give them a meaning.
     */
    public List<String> unreadColumns() {
        return unreadColumns;
    }

    /** Sets {@link #unreadColumns()}. */
    public ReservationImportResult unreadColumns(List<String> unreadColumns) {
        this.unreadColumns = unreadColumns;
        return this;
    }

    /**
     * The assumptions to check before an import, such as that no column gives a name, a price or the amount paid.
     */
    public List<ReservationImportGuess> warnings() {
        return warnings;
    }

    /** Sets {@link #warnings()}. */
    public ReservationImportResult warnings(List<ReservationImportGuess> warnings) {
        this.warnings = warnings;
        return this;
    }
}
