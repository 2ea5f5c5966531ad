// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Charges to move to another payer.
 */
public final class FolioLinesMove {
    @JsonProperty("lines") private List<Long> lines;

    @JsonProperty("payer") private Payer payer;

    /**
     * Their numbers. A charge that has moved before can be named by any number that it has had.
     */
    public List<Long> lines() {
        return lines;
    }

    /** Sets {@link #lines()}. */
    public FolioLinesMove lines(List<Long> lines) {
        this.lines = lines;
        return this;
    }

    /**
     * The new payer.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public FolioLinesMove payer(Payer payer) {
        this.payer = payer;
        return this;
    }
}
