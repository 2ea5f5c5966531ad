// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;

/**
 * A payment in an export.
 */
public final class ExportedPayment {
    @JsonProperty("amount") private Money amount;

    @JsonProperty("bank_reference") private String bankReference;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("email") private String email;

    @JsonProperty("id") private String id;

    @JsonProperty("invoice_id") private String invoiceId;

    @JsonProperty("method") private String method;

    @JsonProperty("method_name") private String methodName;

    @JsonProperty("name") private String name;

    @JsonProperty("notes") private List<String> notes;

    @JsonProperty("receipt_number") private String receiptNumber;

    @JsonProperty("refunds") private List<Money> refunds;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * An amount of money.
     */
    public Money amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ExportedPayment amount(Money amount) {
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
     * How it was paid
     */
    public String method() {
        return method;
    }

    /** Sets {@link #method()}. */
    public ExportedPayment method(String method) {
        this.method = method;
        return this;
    }

    /**
     * The masked card, or the method at the hotel
     */
    public String methodName() {
        return methodName;
    }

    /** Sets {@link #methodName()}. */
    public ExportedPayment methodName(String methodName) {
        this.methodName = methodName;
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
    public List<String> notes() {
        return notes;
    }

    /** Sets {@link #notes()}. */
    public ExportedPayment notes(List<String> notes) {
        this.notes = notes;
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
     * The amounts of its refunds
     */
    public List<Money> refunds() {
        return refunds;
    }

    /** Sets {@link #refunds()}. */
    public ExportedPayment refunds(List<Money> refunds) {
        this.refunds = refunds;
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
