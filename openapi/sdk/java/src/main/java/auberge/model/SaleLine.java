// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A line of a sale.
 */
public final class SaleLine {
    @JsonProperty("amount") private long amount;

    @JsonProperty("description") private String description;

    @JsonProperty("extra_id") private String extraId;

    @JsonProperty("liability") private Liability liability;

    @JsonProperty("quantity") private int quantity;

    @JsonProperty("taxes") private List<FolioTax> taxes;

    /**
     * The price of all of them with their tax, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public SaleLine amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The text on the receipt.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public SaleLine description(String description) {
        this.description = description;
        return this;
    }

    /**
     * The article or extra, if it is from the price list.
     */
    public String extraId() {
        return extraId;
    }

    /** Sets {@link #extraId()}. */
    public SaleLine extraId(String extraId) {
        this.extraId = extraId;
        return this;
    }

    /**
     * Of a gift voucher or a tip, which is no revenue.
     */
    public Liability liability() {
        return liability;
    }

    /** Sets {@link #liability()}. */
    public SaleLine liability(Liability liability) {
        this.liability = liability;
        return this;
    }

    /**
     * How many.
     */
    public int quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public SaleLine quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * The taxes in {@code amount}.
     */
    public List<FolioTax> taxes() {
        return taxes;
    }

    /** Sets {@link #taxes()}. */
    public SaleLine taxes(List<FolioTax> taxes) {
        this.taxes = taxes;
        return this;
    }
}
