// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The results of all items.
 */
public final class ImportResults {
    @JsonProperty("created") private int created;

    @JsonProperty("failed") private int failed;

    @JsonProperty("items") private List<ImportResult> items;

    @JsonProperty("unchanged") private int unchanged;

    @JsonProperty("updated") private int updated;

    /**
     * How many hotels were created.
     */
    public int created() {
        return created;
    }

    /** Sets {@link #created()}. */
    public ImportResults created(int created) {
        this.created = created;
        return this;
    }

    /**
     * How many items failed.
     */
    public int failed() {
        return failed;
    }

    /** Sets {@link #failed()}. */
    public ImportResults failed(int failed) {
        this.failed = failed;
        return this;
    }

    /**
     * In the order of the request, without empty lines.
     */
    public List<ImportResult> items() {
        return items;
    }

    /** Sets {@link #items()}. */
    public ImportResults items(List<ImportResult> items) {
        this.items = items;
        return this;
    }

    /**
     * How many hotels were already as described.
     */
    public int unchanged() {
        return unchanged;
    }

    /** Sets {@link #unchanged()}. */
    public ImportResults unchanged(int unchanged) {
        this.unchanged = unchanged;
        return this;
    }

    /**
     * How many hotels were updated.
     */
    public int updated() {
        return updated;
    }

    /** Sets {@link #updated()}. */
    public ImportResults updated(int updated) {
        this.updated = updated;
        return this;
    }
}
