// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * An entry of a company's account.
 */
public final class CompanyEntry {
    @JsonProperty("allocations") private List<CompanyAllocation> allocations;

    @JsonProperty("amount") private long amount;

    @JsonProperty("by") private String by;

    @JsonProperty("cancelled_by_entry_number") private Long cancelledByEntryNumber;

    @JsonProperty("cancels_entry_number") private Long cancelsEntryNumber;

    @JsonProperty("currency") private String currency;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("due_on") private LocalDate dueOn;

    @JsonProperty("entry_number") private long entryNumber;

    @JsonProperty("invoice_id") private String invoiceId;

    @JsonProperty("invoice_number") private String invoiceNumber;

    @JsonProperty("kind") private CompanyEntryKind kind;

    @JsonProperty("open") private Balance open;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("reason") private String reason;

    @JsonProperty("reference") private String reference;

    @JsonProperty("reservations") private List<CompanyReservationItem> reservations;

    @JsonProperty("value_date") private LocalDate valueDate;

    @JsonProperty("write_off_kind") private WriteOffKind writeOffKind;

    /**
     * The entries that it settles, or that settle it.
     */
    public List<CompanyAllocation> allocations() {
        return allocations;
    }

    /** Sets {@link #allocations()}. */
    public CompanyEntry allocations(List<CompanyAllocation> allocations) {
        this.allocations = allocations;
        return this;
    }

    /**
     * In minor units; positive if it raises the company's debt.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public CompanyEntry amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The user or client that posted it.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public CompanyEntry by(String by) {
        this.by = by;
        return this;
    }

    /**
     * The entry that has cancelled this one.
     */
    public Long cancelledByEntryNumber() {
        return cancelledByEntryNumber;
    }

    /** Sets {@link #cancelledByEntryNumber()}. */
    public CompanyEntry cancelledByEntryNumber(long cancelledByEntryNumber) {
        this.cancelledByEntryNumber = cancelledByEntryNumber;
        return this;
    }

    /**
     * The entry that this one cancels.
     */
    public Long cancelsEntryNumber() {
        return cancelsEntryNumber;
    }

    /** Sets {@link #cancelsEntryNumber()}. */
    public CompanyEntry cancelsEntryNumber(long cancelsEntryNumber) {
        this.cancelsEntryNumber = cancelsEntryNumber;
        return this;
    }

    /**
     * The currency code (ISO 4217), such as {@code EUR}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public CompanyEntry currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The local date of its posting.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public CompanyEntry date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The date by which an invoice is to be paid.
     */
    public LocalDate dueOn() {
        return dueOn;
    }

    /** Sets {@link #dueOn()}. */
    public CompanyEntry dueOn(LocalDate dueOn) {
        this.dueOn = dueOn;
        return this;
    }

    /**
     * Counts the entries of the account, from 1.
     */
    public long entryNumber() {
        return entryNumber;
    }

    /** Sets {@link #entryNumber()}. */
    public CompanyEntry entryNumber(long entryNumber) {
        this.entryNumber = entryNumber;
        return this;
    }

    /**
     * The invoice or the credit note.
     */
    public String invoiceId() {
        return invoiceId;
    }

    /** Sets {@link #invoiceId()}. */
    public CompanyEntry invoiceId(String invoiceId) {
        this.invoiceId = invoiceId;
        return this;
    }

    /**
     * The number of that document.
     */
    public String invoiceNumber() {
        return invoiceNumber;
    }

    /** Sets {@link #invoiceNumber()}. */
    public CompanyEntry invoiceNumber(String invoiceNumber) {
        this.invoiceNumber = invoiceNumber;
        return this;
    }

    /**
     * The kind of the entry.
     */
    public CompanyEntryKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public CompanyEntry kind(CompanyEntryKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The part that is not settled: positive for an invoice, and negative for the credit of a payment.
     */
    public Balance open() {
        return open;
    }

    /** Sets {@link #open()}. */
    public CompanyEntry open(Balance open) {
        this.open = open;
        return this;
    }

    /**
     * How a payment was made.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public CompanyEntry paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * Why it was written off or reversed.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public CompanyEntry reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * The text of a transfer.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public CompanyEntry reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The reservations of a settlement.
     */
    public List<CompanyReservationItem> reservations() {
        return reservations;
    }

    /** Sets {@link #reservations()}. */
    public CompanyEntry reservations(List<CompanyReservationItem> reservations) {
        this.reservations = reservations;
        return this;
    }

    /**
     * The day on which the money moved, if one was entered.
     */
    public LocalDate valueDate() {
        return valueDate;
    }

    /** Sets {@link #valueDate()}. */
    public CompanyEntry valueDate(LocalDate valueDate) {
        this.valueDate = valueDate;
        return this;
    }

    /**
     * The expense of a write-off.
     */
    public WriteOffKind writeOffKind() {
        return writeOffKind;
    }

    /** Sets {@link #writeOffKind()}. */
    public CompanyEntry writeOffKind(WriteOffKind writeOffKind) {
        this.writeOffKind = writeOffKind;
        return this;
    }
}
