// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A payment.
 */
public final class EventPayment {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("bank_reference") private String bankReference;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("currency") private String currency;

    @JsonProperty("failure_code") private String failureCode;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("invoice_id") private String invoiceId;

    @JsonProperty("object") private String object;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("refunded") private Money refunded;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("status") private String status;

    @JsonProperty("test") private boolean test;

    @JsonProperty("version") private long version;

    /**
     * In minor units; absent until it is known.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public EventPayment amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The bank's id of a payment by card.
     */
    public String bankReference() {
        return bankReference;
    }

    /** Sets {@link #bankReference()}. */
    public EventPayment bankReference(String bankReference) {
        this.bankReference = bankReference;
        return this;
    }

    /**
     * When it was created.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public EventPayment createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The currency of {@code amount}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public EventPayment currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * Why it failed: the {@code code} of its {@code failure}.
     */
    public String failureCode() {
        return failureCode;
    }

    /** Sets {@link #failureCode()}. */
    public EventPayment failureCode(String failureCode) {
        this.failureCode = failureCode;
        return this;
    }

    /**
     * The hotel; absent until the amount is known.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventPayment hotelId(String hotelId) {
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
    public EventPayment id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The invoice that it was recorded for.
     */
    public String invoiceId() {
        return invoiceId;
    }

    /** Sets {@link #invoiceId()}. */
    public EventPayment invoiceId(String invoiceId) {
        this.invoiceId = invoiceId;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventPayment object(String object) {
        this.object = object;
        return this;
    }

    /**
     * How it is made.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public EventPayment paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * The refunded amount; absent if nothing was refunded.
     */
    public Money refunded() {
        return refunded;
    }

    /** Sets {@link #refunded()}. */
    public EventPayment refunded(Money refunded) {
        this.refunded = refunded;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public EventPayment reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The status.
     */
    public String status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public EventPayment status(String status) {
        this.status = status;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventPayment test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * The version, as in its {@code ETag}.
     */
    public long version() {
        return version;
    }

    /** Sets {@link #version()}. */
    public EventPayment version(long version) {
        this.version = version;
        return this;
    }
}
