// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A charge that is not on the price list.
 */
public final class FolioLineCreate {
    @JsonProperty("amount") private long amount;

    @JsonProperty("description") private String description;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("reference") private String reference;

    @JsonProperty("stay_id") private String stayId;

    @JsonProperty("tax_percent") private double taxPercent;

    /**
     * With its tax, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public FolioLineCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The text on the folio and on receipts.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public FolioLineCreate description(String description) {
        this.description = description;
        return this;
    }

    /**
     * By default that of the folio's {@code routing}; for a discount, that of its lines. Naming one needs {@code billing:write}.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public FolioLineCreate payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing
     * is posted, and the response is the first line: also after its reversal, and after the guest has left.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public FolioLineCreate reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The stay that it is for. By default the only one, or else the whole booking.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public FolioLineCreate stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }

    /**
     * The rate of the tax in {@code amount}; 0 for none. Otherwise it must be that of a VAT or sales tax in the hotel's
     * {@code taxes}; one that is due on no night has {@code "applies_to": "other"}.
     */
    public double taxPercent() {
        return taxPercent;
    }

    /** Sets {@link #taxPercent()}. */
    public FolioLineCreate taxPercent(double taxPercent) {
        this.taxPercent = taxPercent;
        return this;
    }
}
