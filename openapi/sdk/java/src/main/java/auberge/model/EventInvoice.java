// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * An invoice or a credit note, without its buyer and its lines.
 */
public final class EventInvoice {
    @JsonProperty("cancels_id") private String cancelsId;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("credit_note_id") private String creditNoteId;

    @JsonProperty("due_on") private LocalDate dueOn;

    @JsonProperty("folio_line_numbers") private List<Integer> folioLineNumbers;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("issued_on") private LocalDate issuedOn;

    @JsonProperty("kind") private String kind;

    @JsonProperty("number") private String number;

    @JsonProperty("object") private String object;

    @JsonProperty("open") private Money open;

    @JsonProperty("paid") private Money paid;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("test") private boolean test;

    @JsonProperty("total") private Money total;

    @JsonProperty("updated_at") private Instant updatedAt;

    /**
     * Of a credit note: the invoice that it cancels.
     */
    public String cancelsId() {
        return cancelsId;
    }

    /** Sets {@link #cancelsId()}. */
    public EventInvoice cancelsId(String cancelsId) {
        this.cancelsId = cancelsId;
        return this;
    }

    /**
     * The company whose account it is for.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public EventInvoice companyId(String companyId) {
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
    public EventInvoice creditNoteId(String creditNoteId) {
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
    public EventInvoice dueOn(LocalDate dueOn) {
        this.dueOn = dueOn;
        return this;
    }

    /**
     * The numbers of its charges on the folio.
     */
    public List<Integer> folioLineNumbers() {
        return folioLineNumbers;
    }

    /** Sets {@link #folioLineNumbers()}. */
    public EventInvoice folioLineNumbers(List<Integer> folioLineNumbers) {
        this.folioLineNumbers = folioLineNumbers;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventInvoice hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * Unique among all objects of this server, and the same in each event of the object.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public EventInvoice id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Its date.
     */
    public LocalDate issuedOn() {
        return issuedOn;
    }

    /** Sets {@link #issuedOn()}. */
    public EventInvoice issuedOn(LocalDate issuedOn) {
        this.issuedOn = issuedOn;
        return this;
    }

    /**
     * An invoice, or the credit note that cancels one.
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public EventInvoice kind(String kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Its number.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public EventInvoice number(String number) {
        this.number = number;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventInvoice object(String object) {
        this.object = object;
        return this;
    }

    /**
     * The part that is still to be paid.
     */
    public Money open() {
        return open;
    }

    /** Sets {@link #open()}. */
    public EventInvoice open(Money open) {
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
    public EventInvoice paid(Money paid) {
        this.paid = paid;
        return this;
    }

    /**
     * The reservation, unless it is for a company's account.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public EventInvoice reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventInvoice test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * An amount of money.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public EventInvoice total(Money total) {
        this.total = total;
        return this;
    }

    /**
     * When it was last changed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public EventInvoice updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }
}
