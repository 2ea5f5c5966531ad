// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A line of a folio, without its description.
 */
public final class EventFolioLine {
    @JsonProperty("amount") private long amount;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("kind") private String kind;

    @JsonProperty("line_number") private int lineNumber;

    @JsonProperty("moved_from_line_number") private Integer movedFromLineNumber;

    @JsonProperty("net_amount") private long netAmount;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("reverses_line_number") private Integer reversesLineNumber;

    @JsonProperty("stay_id") private String stayId;

    /**
     * In minor units, with all taxes. Charges and refunds are positive; payments and discounts are negative.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public EventFolioLine amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The night that it is for, or else the hotel's business date when it was posted.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public EventFolioLine date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * As on the folio, such as {@code room_night} or {@code payment}.
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public EventFolioLine kind(String kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Counts the lines of the folio, from 1.
     */
    public int lineNumber() {
        return lineNumber;
    }

    /** Sets {@link #lineNumber()}. */
    public EventFolioLine lineNumber(int lineNumber) {
        this.lineNumber = lineNumber;
        return this;
    }

    /**
     * Of the reversal and the copy by which a charge has moved to another payer: the charge's first line.
     */
    public Integer movedFromLineNumber() {
        return movedFromLineNumber;
    }

    /** Sets {@link #movedFromLineNumber()}. */
    public EventFolioLine movedFromLineNumber(int movedFromLineNumber) {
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
    public EventFolioLine netAmount(long netAmount) {
        this.netAmount = netAmount;
        return this;
    }

    /**
     * Who pays the charge, or for whom the payment or refund is.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public EventFolioLine payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * The payment, of a payment or a refund.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public EventFolioLine paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * The line that this one reverses.
     */
    public Integer reversesLineNumber() {
        return reversesLineNumber;
    }

    /** Sets {@link #reversesLineNumber()}. */
    public EventFolioLine reversesLineNumber(int reversesLineNumber) {
        this.reversesLineNumber = reversesLineNumber;
        return this;
    }

    /**
     * The stay that it is for; absent if it is for the whole booking.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public EventFolioLine stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }
}
