// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * A payment.
 */
public final class Payment {
    @JsonProperty("amount") private Long amount;

    @JsonProperty("attention") private List<PaymentAttention> attention;

    @JsonProperty("bank_reference") private String bankReference;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("currency") private String currency;

    @JsonProperty("disputes") private List<Dispute> disputes;

    @JsonProperty("failure") private PaymentFailure failure;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("invoice_id") private String invoiceId;

    @JsonProperty("next_action") private NextAction nextAction;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("payment_method_name") private String paymentMethodName;

    @JsonProperty("receipt_number") private String receiptNumber;

    @JsonProperty("refund_receipts") private List<RefundReceipt> refundReceipts;

    @JsonProperty("refunded") private Money refunded;

    @JsonProperty("refunds") private List<Refund> refunds;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("status") private PaymentStatus status;

    @JsonProperty("stripe_account_id") private String stripeAccountId;

    @JsonProperty("succeeded_at") private Instant succeededAt;

    @JsonProperty("test") private Boolean test;

    @JsonProperty("timeline") private List<TimelineEntry> timeline;

    @JsonProperty("updated_at") private Instant updatedAt;

    @JsonProperty("value_date") private LocalDate valueDate;

    @JsonProperty("void_reason") private String voidReason;

    /**
     * In minor units; 0 for a payment that only saves a card. Absent until it is known.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Payment amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Why staff has to act; empty if nothing is to be done.
     */
    public List<PaymentAttention> attention() {
        return attention;
    }

    /** Sets {@link #attention()}. */
    public Payment attention(List<PaymentAttention> attention) {
        this.attention = attention;
        return this;
    }

    /**
     * The id by which the bank's dashboard and payout reports list it, {@code pi_…}. Absent for payments at the hotel.
     */
    public String bankReference() {
        return bankReference;
    }

    /** Sets {@link #bankReference()}. */
    public Payment bankReference(String bankReference) {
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
    public Payment createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The currency of {@code amount} (ISO 4217), such as {@code EUR}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public Payment currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The chargebacks and inquiries of the cardholder, the oldest first.
     */
    public List<Dispute> disputes() {
        return disputes;
    }

    /** Sets {@link #disputes()}. */
    public Payment disputes(List<Dispute> disputes) {
        this.disputes = disputes;
        return this;
    }

    /**
     * Why it failed.
     */
    public PaymentFailure failure() {
        return failure;
    }

    /** Sets {@link #failure()}. */
    public Payment failure(PaymentFailure failure) {
        this.failure = failure;
        return this;
    }

    /**
     * The hotel; absent until the amount is known.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public Payment hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * {@code pay_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public Payment id(String id) {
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
    public Payment invoiceId(String invoiceId) {
        this.invoiceId = invoiceId;
        return this;
    }

    /**
     * The action that the guest has to take, while {@code requires_action}.
     */
    public NextAction nextAction() {
        return nextAction;
    }

    /** Sets {@link #nextAction()}. */
    public Payment nextAction(NextAction nextAction) {
        this.nextAction = nextAction;
        return this;
    }

    /**
     * The payer that it was made for, if it names one.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public Payment payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * How it is paid: {@code card}, {@code cash}, {@code card_terminal}, {@code bank_transfer}, {@code moved_credit}, or the id of one of
     * the hotel's {@code payment_methods}.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public Payment paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * The method for display, in English: {@code Visa •••• 4242}, {@code Cash}. Absent until the card is known, and after an
     * erasure.
     */
    public String paymentMethodName() {
        return paymentMethodName;
    }

    /** Sets {@link #paymentMethodName()}. */
    public Payment paymentMethodName(String paymentMethodName) {
        this.paymentMethodName = paymentMethodName;
        return this;
    }

    /**
     * {@code R-000123}, consecutive for each hotel; present once succeeded, unless the booking was lost. After a restore
     * or recovery a new series begins: {@code R-20270601093000-000001}. Test receipts begin with {@code TEST-}. After an outage,
     * the number can come later.
     */
    public String receiptNumber() {
        return receiptNumber;
    }

    /** Sets {@link #receiptNumber()}. */
    public Payment receiptNumber(String receiptNumber) {
        this.receiptNumber = receiptNumber;
        return this;
    }

    /**
     * The receipts of the refunds, in the order of their numbers.
     */
    public List<RefundReceipt> refundReceipts() {
        return refundReceipts;
    }

    /** Sets {@link #refundReceipts()}. */
    public Payment refundReceipts(List<RefundReceipt> refundReceipts) {
        this.refundReceipts = refundReceipts;
        return this;
    }

    /**
     * The refunded amount; absent if nothing was refunded.
     */
    public Money refunded() {
        return refunded;
    }

    /** Sets {@link #refunded()}. */
    public Payment refunded(Money refunded) {
        this.refunded = refunded;
        return this;
    }

    /**
     * In the order of their creation.
     */
    public List<Refund> refunds() {
        return refunds;
    }

    /** Sets {@link #refunds()}. */
    public Payment refunds(List<Refund> refunds) {
        this.refunds = refunds;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public Payment reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The status of a payment.
     */
    public PaymentStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public Payment status(PaymentStatus status) {
        this.status = status;
        return this;
    }

    /**
     * The hotel's own Stripe account that has it, {@code acct_…}. Absent for the server's account, and for payments at the
     * hotel.
     */
    public String stripeAccountId() {
        return stripeAccountId;
    }

    /** Sets {@link #stripeAccountId()}. */
    public Payment stripeAccountId(String stripeAccountId) {
        this.stripeAccountId = stripeAccountId;
        return this;
    }

    /**
     * When it succeeded.
     */
    public Instant succeededAt() {
        return succeededAt;
    }

    /** Sets {@link #succeededAt()}. */
    public Payment succeededAt(Instant succeededAt) {
        this.succeededAt = succeededAt;
        return this;
    }

    /**
     * Whether no real money moves; absent until the bank has an intent.
     */
    public Boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public Payment test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * The history.
     */
    public List<TimelineEntry> timeline() {
        return timeline;
    }

    /** Sets {@link #timeline()}. */
    public Payment timeline(List<TimelineEntry> timeline) {
        this.timeline = timeline;
        return this;
    }

    /**
     * When it or one of its refunds was last changed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public Payment updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }

    /**
     * The day on which the money arrived, if staff has entered one.
     */
    public LocalDate valueDate() {
        return valueDate;
    }

    /** Sets {@link #valueDate()}. */
    public Payment valueDate(LocalDate valueDate) {
        this.valueDate = valueDate;
        return this;
    }

    /**
     * Why it was voided, for staff. Absent after an erasure.
     */
    public String voidReason() {
        return voidReason;
    }

    /** Sets {@link #voidReason()}. */
    public Payment voidReason(String voidReason) {
        this.voidReason = voidReason;
        return this;
    }
}
