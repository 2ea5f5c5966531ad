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

    @JsonProperty("moved_from") private Integer movedFrom;

    @JsonProperty("net_amount") private long netAmount;

    @JsonProperty("number") private int number;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("reverses") private Integer reverses;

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
     * Of the reversal and the copy by which a charge has moved to another payer: the number of the charge's first
     * line.
     */
    public Integer movedFrom() {
        return movedFrom;
    }

    /** Sets {@link #movedFrom()}. */
    public EventFolioLine movedFrom(int movedFrom) {
        this.movedFrom = movedFrom;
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
     * Counts the lines of the folio, from 1.
     */
    public int number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public EventFolioLine number(int number) {
        this.number = number;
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
     * The number of the line that this one reverses.
     */
    public Integer reverses() {
        return reverses;
    }

    /** Sets {@link #reverses()}. */
    public EventFolioLine reverses(int reverses) {
        this.reverses = reverses;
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
