// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A line to post: a charge with {@code description}, {@code amount} and {@code tax_percent}; an extra with {@code extra_id}; a
 * {@code discount} or a {@code discount_percent}; or a waiver of tourist tax with {@code exempt_persons} and {@code reason}.
 */
public final class FolioLineCreate {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("description") private String description;

    @JsonProperty("discount") private Long discount;

    @JsonProperty("discount_percent") private Double discountPercent;

    @JsonProperty("exempt_persons") private Integer exemptPersons;

    @JsonProperty("extra_id") private String extraId;

    @JsonProperty("lines") private List<Long> lines;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("quantity") private Integer quantity;

    @JsonProperty("reason") private String reason;

    @JsonProperty("reference") private String reference;

    @JsonProperty("stay_id") private String stayId;

    @JsonProperty("tax_percent") private Double taxPercent;

    /**
     * With its tax, in minor units. With {@code extra_id}, only for an article that is a {@code liability}, such as a tip.
     */
    public Long amount() {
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
     * An amount to take off {@code lines}, in minor units and at most their rest. It lowers them and their taxes in
     * proportion, follows them to another payer, and lapses with them. If it was paid, the balance becomes negative
     * until staff refunds it.
     */
    public Long discount() {
        return discount;
    }

    /** Sets {@link #discount()}. */
    public FolioLineCreate discount(long discount) {
        this.discount = discount;
        return this;
    }

    /**
     * Instead of {@code discount}: a percentage of {@code lines} after earlier discounts.
     */
    public Double discountPercent() {
        return discountPercent;
    }

    /** Sets {@link #discountPercent()}. */
    public FolioLineCreate discountPercent(double discountPercent) {
        this.discountPercent = discountPercent;
        return this;
    }

    /**
     * So many guests of the stay owe no tourist tax, with those of earlier waivers. It covers the nights that the
     * stay has now: post it again after an extension. Each payer of the taxes gets a {@code discount} line, and the
     * response is the first.
     */
    public Integer exemptPersons() {
        return exemptPersons;
    }

    /** Sets {@link #exemptPersons()}. */
    public FolioLineCreate exemptPersons(int exemptPersons) {
        this.exemptPersons = exemptPersons;
        return this;
    }

    /**
     * One of the property's extras or articles, at its present price and with its tax.
     */
    public String extraId() {
        return extraId;
    }

    /** Sets {@link #extraId()}. */
    public FolioLineCreate extraId(String extraId) {
        this.extraId = extraId;
        return this;
    }

    /**
     * For a discount: the numbers of standing charges of one payer. By default one payer's nights with their
     * percentage tourist taxes, or their fees if they have no nights. Among several payers that is the booker,
     * unless {@code payer} names another.
     */
    public List<Long> lines() {
        return lines;
    }

    /** Sets {@link #lines()}. */
    public FolioLineCreate lines(List<Long> lines) {
        this.lines = lines;
        return this;
    }

    /**
     * By default that of the folio's {@code routing}. Naming one needs {@code billing:write}.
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
     * How many of the extra; 1 by default.
     */
    public Integer quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public FolioLineCreate quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * Why a discount is given, or the guests are exempt. Only staff reads it, and it is erased with the guest.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public FolioLineCreate reason(String reason) {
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
     * The rate of the tax in {@code amount}; 0 for none. Otherwise it must be that of a VAT or sales tax in the property's
     * {@code taxes}; one that is due on no night has {@code "applies_to": "other"}.
     */
    public Double taxPercent() {
        return taxPercent;
    }

    /** Sets {@link #taxPercent()}. */
    public FolioLineCreate taxPercent(double taxPercent) {
        this.taxPercent = taxPercent;
        return this;
    }
}
