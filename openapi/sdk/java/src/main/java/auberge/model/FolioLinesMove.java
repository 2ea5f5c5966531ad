// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * Charges to move to another payer.
 */
public final class FolioLinesMove {
    @JsonProperty("line_numbers") private List<Integer> lineNumbers;

    @JsonProperty("payer") private Payer payer;

    /**
     * A charge that has moved before can be named by any number that it has had.
     */
    public List<Integer> lineNumbers() {
        return lineNumbers;
    }

    /** Sets {@link #lineNumbers()}. */
    public FolioLinesMove lineNumbers(List<Integer> lineNumbers) {
        this.lineNumbers = lineNumbers;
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
