// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A discount of an {@code amount} or a {@code percent}.
 */
public final class FolioDiscountCreate {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("line_numbers") private List<Integer> lineNumbers;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("percent") private Double percent;

    @JsonProperty("reason") private String reason;

    @JsonProperty("reference") private String reference;

    @JsonProperty("stay_id") private String stayId;

    /**
     * In minor units, and at most the rest of its lines.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public FolioDiscountCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Standing charges of one payer. By default one payer's nights with their percentage tourist taxes, or their
     * fees if they have no nights. Among several payers that is the booker, unless {@code payer} names another.
     */
    public List<Integer> lineNumbers() {
        return lineNumbers;
    }

    /** Sets {@link #lineNumbers()}. */
    public FolioDiscountCreate lineNumbers(List<Integer> lineNumbers) {
        this.lineNumbers = lineNumbers;
        return this;
    }

    /**
     * By default that of the folio's {@code routing}; for a discount, that of its lines. Naming one needs {@code billing:write}.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public FolioDiscountCreate payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * In place of {@code amount}: a percentage of its lines after earlier discounts.
     */
    public Double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public FolioDiscountCreate percent(double percent) {
        this.percent = percent;
        return this;
    }

    /**
     * Only staff reads it, and it is erased with the guest.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public FolioDiscountCreate reason(String reason) {
        this.reason = reason;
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
    public FolioDiscountCreate reference(String reference) {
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
    public FolioDiscountCreate stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }
}
