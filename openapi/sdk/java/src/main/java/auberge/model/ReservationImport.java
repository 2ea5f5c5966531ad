// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * A file of reservations.
 */
public final class ReservationImport {
    @JsonProperty("columns") private Map<String, String> columns;

    @JsonProperty("csv") private String csv;

    /**
     * The heading of each column that the file names differently, such as `{"check_in": "Arrival"}`.
     */
    public Map<String, String> columns() {
        return columns;
    }

    /** Sets {@link #columns()}. */
    public ReservationImport columns(Map<String, String> columns) {
        this.columns = columns;
        return this;
    }

    /**
     * The file: a line of headings and at most 2,000 rows, separated by commas, semicolons or tabs.
     */
    public String csv() {
        return csv;
    }

    /** Sets {@link #csv()}. */
    public ReservationImport csv(String csv) {
        this.csv = csv;
        return this;
    }
}
