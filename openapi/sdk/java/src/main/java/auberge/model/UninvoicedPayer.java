// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The charges of one payer that are on no valid invoice.
 */
public final class UninvoicedPayer {
    @JsonProperty("missing_detail") private InvoiceDetail missingDetail;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("simplified_total_max") private Money simplifiedTotalMax;

    @JsonProperty("total") private Balance total;

    @JsonProperty("withheld") private boolean withheld;

    /**
     * The first detail that an invoice without a {@code buyer} would lack.
     */
    public InvoiceDetail missingDetail() {
        return missingDetail;
    }

    /** Sets {@link #missingDetail()}. */
    public UninvoicedPayer missingDetail(InvoiceDetail missingDetail) {
        this.missingDetail = missingDetail;
        return this;
    }

    /**
     * Who pays.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public UninvoicedPayer payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * With {@code buyer_address}: the greatest total of a simplified invoice in the hotel's country.
     */
    public Money simplifiedTotalMax() {
        return simplifiedTotalMax;
    }

    /** Sets {@link #simplifiedTotalMax()}. */
    public UninvoicedPayer simplifiedTotalMax(Money simplifiedTotalMax) {
        this.simplifiedTotalMax = simplifiedTotalMax;
        return this;
    }

    /**
     * Their sum.
     */
    public Balance total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public UninvoicedPayer total(Balance total) {
        this.total = total;
        return this;
    }

    /**
     * Whether the automatic invoice was withheld, because it would have been invalid.
     */
    public boolean withheld() {
        return withheld;
    }

    /** Sets {@link #withheld()}. */
    public UninvoicedPayer withheld(boolean withheld) {
        this.withheld = withheld;
        return this;
    }
}
