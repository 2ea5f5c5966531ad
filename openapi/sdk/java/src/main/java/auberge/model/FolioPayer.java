// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * One payer's part of a folio.
 */
public final class FolioPayer {
    @JsonProperty("balance") private Balance balance;

    @JsonProperty("payer") private Payer payer;

    /**
     * The sum of the payer's lines; negative if the payer is owed money. A company's payments are on its account,
     * not here.
     */
    public Balance balance() {
        return balance;
    }

    /** Sets {@link #balance()}. */
    public FolioPayer balance(Balance balance) {
        this.balance = balance;
        return this;
    }

    /**
     * Who pays.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public FolioPayer payer(Payer payer) {
        this.payer = payer;
        return this;
    }
}
