// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A payment in an export.
 */
public final class ExportedPayment {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("bank_reference") private String bankReference;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("currency") private String currency;

    @JsonProperty("email") private String email;

    @JsonProperty("id") private String id;

    @JsonProperty("invoice_id") private String invoiceId;

    @JsonProperty("name") private String name;

    @JsonProperty("note_texts") private List<String> noteTexts;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("payment_method_name") private String paymentMethodName;

    @JsonProperty("receipt_number") private String receiptNumber;

    @JsonProperty("refund_amounts") private List<Long> refundAmounts;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * In minor units
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ExportedPayment amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The bank's id of a payment by card
     */
    public String bankReference() {
        return bankReference;
    }

    /** Sets {@link #bankReference()}. */
    public ExportedPayment bankReference(String bankReference) {
        this.bankReference = bankReference;
        return this;
    }

    /**
     * When it was started
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public ExportedPayment createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The currency of the amount and the refunds
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public ExportedPayment currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The guest's address at the time
     */
    public String email() {
        return email;
    }

    /** Sets {@link #email()}. */
    public ExportedPayment email(String email) {
        this.email = email;
        return this;
    }

    /**
     * {@code pay_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ExportedPayment id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The invoice that it was recorded for
     */
    public String invoiceId() {
        return invoiceId;
    }

    /** Sets {@link #invoiceId()}. */
    public ExportedPayment invoiceId(String invoiceId) {
        this.invoiceId = invoiceId;
        return this;
    }

    /**
     * The guest's name on the receipt
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public ExportedPayment name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The words of staff about its refunds
     */
    public List<String> noteTexts() {
        return noteTexts;
    }

    /** Sets {@link #noteTexts()}. */
    public ExportedPayment noteTexts(List<String> noteTexts) {
        this.noteTexts = noteTexts;
        return this;
    }

    /**
     * How it was paid
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public ExportedPayment paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * The masked card, or the method at the hotel
     */
    public String paymentMethodName() {
        return paymentMethodName;
    }

    /** Sets {@link #paymentMethodName()}. */
    public ExportedPayment paymentMethodName(String paymentMethodName) {
        this.paymentMethodName = paymentMethodName;
        return this;
    }

    /**
     * Present if the payment has succeeded
     */
    public String receiptNumber() {
        return receiptNumber;
    }

    /** Sets {@link #receiptNumber()}. */
    public ExportedPayment receiptNumber(String receiptNumber) {
        this.receiptNumber = receiptNumber;
        return this;
    }

    /**
     * The amounts of its refunds, in minor units
     */
    public List<Long> refundAmounts() {
        return refundAmounts;
    }

    /** Sets {@link #refundAmounts()}. */
    public ExportedPayment refundAmounts(List<Long> refundAmounts) {
        this.refundAmounts = refundAmounts;
        return this;
    }

    /**
     * {@code rsv_…}
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public ExportedPayment reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
