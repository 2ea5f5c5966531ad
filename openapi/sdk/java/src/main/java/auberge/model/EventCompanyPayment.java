// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A company's payment, refund or write-off, or the reversal of one.
 */
public final class EventCompanyPayment {
    @JsonProperty("amount") private long amount;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("credit") private Money credit;

    @JsonProperty("currency") private String currency;

    @JsonProperty("entry_number") private long entryNumber;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("invoice_ids") private List<String> invoiceIds;

    @JsonProperty("kind") private String kind;

    @JsonProperty("object") private String object;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("test") private boolean test;

    @JsonProperty("updated_at") private Instant updatedAt;

    /**
     * In minor units, and positive.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public EventCompanyPayment amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The company.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public EventCompanyPayment companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The part that settles no invoice.
     */
    public Money credit() {
        return credit;
    }

    /** Sets {@link #credit()}. */
    public EventCompanyPayment credit(Money credit) {
        this.credit = credit;
        return this;
    }

    /**
     * The currency of {@code amount}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public EventCompanyPayment currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * Its number in the company's account.
     */
    public long entryNumber() {
        return entryNumber;
    }

    /** Sets {@link #entryNumber()}. */
    public EventCompanyPayment entryNumber(long entryNumber) {
        this.entryNumber = entryNumber;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventCompanyPayment hotelId(String hotelId) {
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
    public EventCompanyPayment id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The invoices that it settles.
     */
    public List<String> invoiceIds() {
        return invoiceIds;
    }

    /** Sets {@link #invoiceIds()}. */
    public EventCompanyPayment invoiceIds(List<String> invoiceIds) {
        this.invoiceIds = invoiceIds;
        return this;
    }

    /**
     * The kind of entry.
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public EventCompanyPayment kind(String kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventCompanyPayment object(String object) {
        this.object = object;
        return this;
    }

    /**
     * How it was paid; absent if no money has moved.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public EventCompanyPayment paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventCompanyPayment test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * When it was last changed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public EventCompanyPayment updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }
}
