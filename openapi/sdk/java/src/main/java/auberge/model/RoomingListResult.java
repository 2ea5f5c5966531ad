// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of a rooming list.
 */
public final class RoomingListResult {
    @JsonProperty("created") private int created;

    @JsonProperty("errors") private List<ReservationImportError> errors;

    @JsonProperty("guesses") private List<ReservationImportGuess> guesses;

    @JsonProperty("imported") private boolean imported;

    @JsonProperty("reservation_ids") private List<String> reservationIds;

    @JsonProperty("unread_columns") private List<String> unreadColumns;

    @JsonProperty("warnings") private List<ReservationImportGuess> warnings;

    /**
     * The number of valid rows.
     */
    public int created() {
        return created;
    }

    /** Sets {@link #created()}. */
    public RoomingListResult created(int created) {
        this.created = created;
        return this;
    }

    /**
     * The rows that cannot be booked.
     */
    public List<ReservationImportError> errors() {
        return errors;
    }

    /** Sets {@link #errors()}. */
    public RoomingListResult errors(List<ReservationImportError> errors) {
        this.errors = errors;
        return this;
    }

    /**
     * The columns and the order of dates that were recognised, and the titles and totals that were left out.
     */
    public List<ReservationImportGuess> guesses() {
        return guesses;
    }

    /** Sets {@link #guesses()}. */
    public RoomingListResult guesses(List<ReservationImportGuess> guesses) {
        this.guesses = guesses;
        return this;
    }

    /**
     * Whether the rooms were booked: false for a dry run, and if there are {@code errors}.
     */
    public boolean imported() {
        return imported;
    }

    /** Sets {@link #imported()}. */
    public RoomingListResult imported(boolean imported) {
        this.imported = imported;
        return this;
    }

    /**
     * The new reservations, in the order of the rows.
     */
    public List<String> reservationIds() {
        return reservationIds;
    }

    /** Sets {@link #reservationIds()}. */
    public RoomingListResult reservationIds(List<String> reservationIds) {
        this.reservationIds = reservationIds;
        return this;
    }

    /**
     * The headings of the columns that are not read.
     */
    public List<String> unreadColumns() {
        return unreadColumns;
    }

    /** Sets {@link #unreadColumns()}. */
    public RoomingListResult unreadColumns(List<String> unreadColumns) {
        this.unreadColumns = unreadColumns;
        return this;
    }

    /**
     * The worksheets that are not read.
     */
    public List<ReservationImportGuess> warnings() {
        return warnings;
    }

    /** Sets {@link #warnings()}. */
    public RoomingListResult warnings(List<ReservationImportGuess> warnings) {
        this.warnings = warnings;
        return this;
    }
}
