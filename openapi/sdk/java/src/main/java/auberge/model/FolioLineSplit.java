// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The part to split off a charge.
 */
public final class FolioLineSplit {
    @JsonProperty("amount") private long amount;

    @JsonProperty("payer") private Payer payer;

    /**
     * In minor units, with its taxes. It must be less than the line's {@code amount}.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public FolioLineSplit amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The payer of this part; by default that of the line, but a night or an extra needs another. The rest keeps its
     * payer.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public FolioLineSplit payer(Payer payer) {
        this.payer = payer;
        return this;
    }
}
