// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Reservations of an export.
 */
public final class ReservationRecords {
    @JsonProperty("items") private List<ReservationRecord> items;

    /**
     * They are recorded all or none.
     */
    public List<ReservationRecord> items() {
        return items;
    }

    /** Sets {@link #items()}. */
    public ReservationRecords items(List<ReservationRecord> items) {
        this.items = items;
        return this;
    }
}
