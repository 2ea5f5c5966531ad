// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * A line of a folio.
 */
public final class FolioLine {
    @JsonProperty("amount") private long amount;

    @JsonProperty("currency") private String currency;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("description") private String description;

    @JsonProperty("invoice_id") private String invoiceId;

    @JsonProperty("kind") private FolioLineKind kind;

    @JsonProperty("liability") private Liability liability;

    @JsonProperty("line_number") private int lineNumber;

    @JsonProperty("moved_from_line_number") private Integer movedFromLineNumber;

    @JsonProperty("net_amount") private long netAmount;

    @JsonProperty("paid_at_hotel") private Boolean paidAtHotel;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("posted_at") private Instant postedAt;

    @JsonProperty("reason") private String reason;

    @JsonProperty("reduces") private List<FolioReduction> reduces;

    @JsonProperty("reference") private String reference;

    @JsonProperty("replaces_line_number") private Integer replacesLineNumber;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("reverses_line_number") private Integer reversesLineNumber;

    @JsonProperty("split_from_line_number") private Integer splitFromLineNumber;

    @JsonProperty("stay_id") private String stayId;

    @JsonProperty("taxes") private List<FolioTax> taxes;

    @JsonProperty("write_off_kind") private WriteOffKind writeOffKind;

    /**
     * In minor units, with all taxes. Charges and refunds are positive; payments and discounts are negative.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public FolioLine amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The currency of its amounts. Only in the list of a hotel's lines, and from {@code getFolioLine}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public FolioLine currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The night that it is for, or else the hotel's business date when it was posted.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public FolioLine date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The name of the room type, the extra or the tax, or a text in English.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public FolioLine description(String description) {
        this.description = description;
        return this;
    }

    /**
     * The valid invoice that it is on.
     */
    public String invoiceId() {
        return invoiceId;
    }

    /** Sets {@link #invoiceId()}. */
    public FolioLine invoiceId(String invoiceId) {
        this.invoiceId = invoiceId;
        return this;
    }

    /**
     * A {@code room_night} has its taxes; tourist taxes have lines of the kind {@code tax}. Staff posts an {@code incidental}. A
     * portal or a former system has collected {@code paid_elsewhere}. A {@code chargeback} is a dispute that the hotel has lost.
     * A {@code write_off} changes the balance, but no revenue or tax. Two lines of the kind {@code share} pass a part of a night
     * or an extra to another payer.
     */
    public FolioLineKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public FolioLine kind(FolioLineKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Of a gift voucher or a tip, which is no revenue.
     */
    public Liability liability() {
        return liability;
    }

    /** Sets {@link #liability()}. */
    public FolioLine liability(Liability liability) {
        this.liability = liability;
        return this;
    }

    /**
     * Counts the lines, from 1.
     */
    public int lineNumber() {
        return lineNumber;
    }

    /** Sets {@link #lineNumber()}. */
    public FolioLine lineNumber(int lineNumber) {
        this.lineNumber = lineNumber;
        return this;
    }

    /**
     * Of the reversal and the copy by which a charge has moved to another payer: the number of the charge's first
     * line.
     */
    public Integer movedFromLineNumber() {
        return movedFromLineNumber;
    }

    /** Sets {@link #movedFromLineNumber()}. */
    public FolioLine movedFromLineNumber(int movedFromLineNumber) {
        this.movedFromLineNumber = movedFromLineNumber;
        return this;
    }

    /**
     * {@code amount} without its taxes.
     */
    public long netAmount() {
        return netAmount;
    }

    /** Sets {@link #netAmount()}. */
    public FolioLine netAmount(long netAmount) {
        this.netAmount = netAmount;
        return this;
    }

    /**
     * Of a tax: whether it is paid at the hotel, outside the reservation's {@code total}.
     */
    public Boolean paidAtHotel() {
        return paidAtHotel;
    }

    /** Sets {@link #paidAtHotel()}. */
    public FolioLine paidAtHotel(boolean paidAtHotel) {
        this.paidAtHotel = paidAtHotel;
        return this;
    }

    /**
     * Who pays the charge, or for whom the payment or refund is.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public FolioLine payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * The payment, of a payment, a refund or a chargeback.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public FolioLine paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * When it was posted.
     */
    public Instant postedAt() {
        return postedAt;
    }

    /** Sets {@link #postedAt()}. */
    public FolioLine postedAt(Instant postedAt) {
        this.postedAt = postedAt;
        return this;
    }

    /**
     * Why staff has posted a discount, a waiver, a write-off or a reversal. Only for staff, and not in the list of a
     * hotel's lines.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public FolioLine reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * Of a discount, a waived fee or a share: its part of each line that it is for. Its {@code taxes} are those of these
     * parts.
     */
    public List<FolioReduction> reduces() {
        return reduces;
    }

    /** Sets {@link #reduces()}. */
    public FolioLine reduces(List<FolioReduction> reduces) {
        this.reduces = reduces;
        return this;
    }

    /**
     * The reference with which it was posted.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public FolioLine reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * Of the reversal and the new line by which a discount has followed a change of its charges, or a write-off has
     * shrunk: the number of its first line. A share follows in the same way, and its positive line always has this
     * number.
     */
    public Integer replacesLineNumber() {
        return replacesLineNumber;
    }

    /** Sets {@link #replacesLineNumber()}. */
    public FolioLine replacesLineNumber(int replacesLineNumber) {
        this.replacesLineNumber = replacesLineNumber;
        return this;
    }

    /**
     * The reservation. Only in the list of a hotel's lines, and from {@code getFolioLine}.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public FolioLine reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * The number of the line that this one reverses.
     */
    public Integer reversesLineNumber() {
        return reversesLineNumber;
    }

    /** Sets {@link #reversesLineNumber()}. */
    public FolioLine reversesLineNumber(int reversesLineNumber) {
        this.reversesLineNumber = reversesLineNumber;
        return this;
    }

    /**
     * Of the reversal and the two parts by which a charge was split: the number of the charge's first line.
     */
    public Integer splitFromLineNumber() {
        return splitFromLineNumber;
    }

    /** Sets {@link #splitFromLineNumber()}. */
    public FolioLine splitFromLineNumber(int splitFromLineNumber) {
        this.splitFromLineNumber = splitFromLineNumber;
        return this;
    }

    /**
     * The stay that it is for; absent if it is for the whole booking.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public FolioLine stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }

    /**
     * The taxes in {@code amount}.
     */
    public List<FolioTax> taxes() {
        return taxes;
    }

    /** Sets {@link #taxes()}. */
    public FolioLine taxes(List<FolioTax> taxes) {
        this.taxes = taxes;
        return this;
    }

    /**
     * The expense of a write-off. Only for staff.
     */
    public WriteOffKind writeOffKind() {
        return writeOffKind;
    }

    /** Sets {@link #writeOffKind()}. */
    public FolioLine writeOffKind(WriteOffKind writeOffKind) {
        this.writeOffKind = writeOffKind;
        return this;
    }
}
