// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An extra or an article to post.
 */
public final class FolioExtraCreate {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("extra_id") private String extraId;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("quantity") private Integer quantity;

    @JsonProperty("reference") private String reference;

    @JsonProperty("stay_id") private String stayId;

    /**
     * In place of a {@code quantity}, for an article that is a {@code liability}, such as a tip: its amount in minor units.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public FolioExtraCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * One of the hotel's extras or articles, at its present price and with its tax.
     */
    public String extraId() {
        return extraId;
    }

    /** Sets {@link #extraId()}. */
    public FolioExtraCreate extraId(String extraId) {
        this.extraId = extraId;
        return this;
    }

    /**
     * By default that of the folio's {@code routing}; for a discount, that of its lines. Naming one needs {@code billing:write}.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public FolioExtraCreate payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * How many of it.
     */
    public Integer quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public FolioExtraCreate quantity(int quantity) {
        this.quantity = quantity;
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
    public FolioExtraCreate reference(String reference) {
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
    public FolioExtraCreate stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }
}
