// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * An invoice, or the credit note that cancels one. Only {@code open} and {@code credit_note_id} ever change.
 */
public final class Invoice {
    @JsonProperty("buyer") private Buyer buyer;

    @JsonProperty("by") private String by;

    @JsonProperty("cancels_id") private String cancelsId;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("credit_note_id") private String creditNoteId;

    @JsonProperty("due_on") private LocalDate dueOn;

    @JsonProperty("folio_line_numbers") private List<Long> folioLineNumbers;

    @JsonProperty("has_xml") private boolean hasXml;

    @JsonProperty("hash") private String hash;

    @JsonProperty("id") private String id;

    @JsonProperty("incomplete") private Boolean incomplete;

    @JsonProperty("issued_on") private LocalDate issuedOn;

    @JsonProperty("kind") private InvoiceKind kind;

    @JsonProperty("lines") private List<InvoiceLine> lines;

    @JsonProperty("number") private String number;

    @JsonProperty("open") private Money open;

    @JsonProperty("paid") private Money paid;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("payments") private List<InvoicePayment> payments;

    @JsonProperty("previous_hash") private String previousHash;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("rounding") private Balance rounding;

    @JsonProperty("simplified") private boolean simplified;

    @JsonProperty("tax_document") private boolean taxDocument;

    @JsonProperty("test") private boolean test;

    @JsonProperty("total") private Money total;

    @JsonProperty("updated_at") private Instant updatedAt;

    @JsonProperty("vat") private List<InvoiceVat> vat;

    @JsonProperty("written_off") private Money writtenOff;

    /**
     * Absent if it is {@code simplified}, and once its retention period is over.
     */
    public Buyer buyer() {
        return buyer;
    }

    /** Sets {@link #buyer()}. */
    public Invoice buyer(Buyer buyer) {
        this.buyer = buyer;
        return this;
    }

    /**
     * The user or client that issued it; absent if it was issued automatically.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public Invoice by(String by) {
        this.by = by;
        return this;
    }

    /**
     * Of a credit note: the invoice that it cancels.
     */
    public String cancelsId() {
        return cancelsId;
    }

    /** Sets {@link #cancelsId()}. */
    public Invoice cancelsId(String cancelsId) {
        this.cancelsId = cancelsId;
        return this;
    }

    /**
     * The company whose account it is on.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public Invoice companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * Of an invoice: the credit note that has cancelled it.
     */
    public String creditNoteId() {
        return creditNoteId;
    }

    /** Sets {@link #creditNoteId()}. */
    public Invoice creditNoteId(String creditNoteId) {
        this.creditNoteId = creditNoteId;
        return this;
    }

    /**
     * The date by which it is to be paid.
     */
    public LocalDate dueOn() {
        return dueOn;
    }

    /** Sets {@link #dueOn()}. */
    public Invoice dueOn(LocalDate dueOn) {
        this.dueOn = dueOn;
        return this;
    }

    /**
     * The numbers of its charges on the folio. For a company it is empty: each folio line names its invoice.
     */
    public List<Long> folioLineNumbers() {
        return folioLineNumbers;
    }

    /** Sets {@link #folioLineNumbers()}. */
    public Invoice folioLineNumbers(List<Long> folioLineNumbers) {
        this.folioLineNumbers = folioLineNumbers;
        return this;
    }

    /**
     * Whether it is available as XML: it is not {@code simplified}, and the hotel had a {@code vat_id}.
     */
    public boolean hasXml() {
        return hasXml;
    }

    /** Sets {@link #hasXml()}. */
    public Invoice hasXml(boolean hasXml) {
        this.hasXml = hasXml;
        return this;
    }

    /**
     * SHA-256 of its content with {@code previous_hash}, in hexadecimal.
     */
    public String hash() {
        return hash;
    }

    /** Sets {@link #hash()}. */
    public Invoice hash(String hash) {
        this.hash = hash;
        return this;
    }

    /**
     * {@code inv_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Invoice id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Of a company's invoice: whether charges of the requested dates were left for another invoice, because this one
     * was full.
     */
    public Boolean incomplete() {
        return incomplete;
    }

    /** Sets {@link #incomplete()}. */
    public Invoice incomplete(boolean incomplete) {
        this.incomplete = incomplete;
        return this;
    }

    /**
     * The local date of its issue.
     */
    public LocalDate issuedOn() {
        return issuedOn;
    }

    /** Sets {@link #issuedOn()}. */
    public Invoice issuedOn(LocalDate issuedOn) {
        this.issuedOn = issuedOn;
        return this;
    }

    /**
     * A {@code credit_note} has the amounts of the invoice that it cancels, with the same sign.
     */
    public InvoiceKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public Invoice kind(InvoiceKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Equal charges share a line.
     */
    public List<InvoiceLine> lines() {
        return lines;
    }

    /** Sets {@link #lines()}. */
    public Invoice lines(List<InvoiceLine> lines) {
        this.lines = lines;
        return this;
    }

    /**
     * Consecutive for each hotel, with its prefix. After a restore, a new series begins. Tests have a series of
     * their own, which begins with {@code TEST-}.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public Invoice number(String number) {
        this.number = number;
        return this;
    }

    /**
     * The part that is still to be paid.
     */
    public Money open() {
        return open;
    }

    /** Sets {@link #open()}. */
    public Invoice open(Money open) {
        this.open = open;
        return this;
    }

    /**
     * The part that was paid when it was issued.
     */
    public Money paid() {
        return paid;
    }

    /** Sets {@link #paid()}. */
    public Invoice paid(Money paid) {
        this.paid = paid;
        return this;
    }

    /**
     * The payer of its charges.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public Invoice payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * The payments that make up {@code paid}, by date.
     */
    public List<InvoicePayment> payments() {
        return payments;
    }

    /** Sets {@link #payments()}. */
    public Invoice payments(List<InvoicePayment> payments) {
        this.payments = payments;
        return this;
    }

    /**
     * The {@code hash} of the hotel's previous document; zeros for the first.
     */
    public String previousHash() {
        return previousHash;
    }

    /** Sets {@link #previousHash()}. */
    public Invoice previousHash(String previousHash) {
        this.previousHash = previousHash;
        return this;
    }

    /**
     * The reservation; absent on the invoice of a company.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public Invoice reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The part of {@code total} that is too small to be charged, such as 5 fils. Otherwise the net amounts and the VAT add
     * up to {@code total}.
     */
    public Balance rounding() {
        return rounding;
    }

    /** Sets {@link #rounding()}. */
    public Invoice rounding(Balance rounding) {
        this.rounding = rounding;
        return this;
    }

    /**
     * Whether it names no buyer. Issue an invoice for its charges to replace it with a full one.
     */
    public boolean simplified() {
        return simplified;
    }

    /** Sets {@link #simplified()}. */
    public Invoice simplified(boolean simplified) {
        this.simplified = simplified;
        return this;
    }

    /**
     * {@code false} for a plain bill, whose PDF states no VAT, and whose number is of a series of its own.
     */
    public boolean taxDocument() {
        return taxDocument;
    }

    /** Sets {@link #taxDocument()}. */
    public Invoice taxDocument(boolean taxDocument) {
        this.taxDocument = taxDocument;
        return this;
    }

    /**
     * Whether it is marked as a test. Tests have their own series of numbers.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public Invoice test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * The sum of its charges on the folio.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public Invoice total(Money total) {
        this.total = total;
        return this;
    }

    /**
     * When it was issued or imported, or last changed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public Invoice updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }

    /**
     * One for each rate.
     */
    public List<InvoiceVat> vat() {
        return vat;
    }

    /** Sets {@link #vat()}. */
    public Invoice vat(List<InvoiceVat> vat) {
        this.vat = vat;
        return this;
    }

    /**
     * The part that was written off when it was issued.
     */
    public Money writtenOff() {
        return writtenOff;
    }

    /** Sets {@link #writtenOff()}. */
    public Invoice writtenOff(Money writtenOff) {
        this.writtenOff = writtenOff;
        return this;
    }
}
