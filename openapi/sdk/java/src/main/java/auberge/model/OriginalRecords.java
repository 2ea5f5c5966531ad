// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Records of an export.
 */
public final class OriginalRecords {
    @JsonProperty("items") private List<OriginalRecord> items;

    /**
     * In the order of the export. They are imported all or none.
     */
    public List<OriginalRecord> items() {
        return items;
    }

    /** Sets {@link #items()}. */
    public OriginalRecords items(List<OriginalRecord> items) {
        this.items = items;
        return this;
    }
}
