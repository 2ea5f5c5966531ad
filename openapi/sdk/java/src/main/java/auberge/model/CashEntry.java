// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * An entry of the cash book.
 */
public final class CashEntry {
    @JsonProperty("amount") private long amount;

    @JsonProperty("at") private Instant at;

    @JsonProperty("balance") private Balance balance;

    @JsonProperty("by") private String by;

    @JsonProperty("by_name") private String byName;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("entry_number") private long entryNumber;

    @JsonProperty("expected_amount") private Long expectedAmount;

    @JsonProperty("kind") private CashEntryKind kind;

    @JsonProperty("reason") private String reason;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("reversed_by_entry_number") private Long reversedByEntryNumber;

    @JsonProperty("reverses_entry_number") private Long reversesEntryNumber;

    @JsonProperty("sale_number") private Integer saleNumber;

    /**
     * In minor units; negative if cash has left the drawer. For a {@code count} it is the difference.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public CashEntry amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * When it was made.
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public CashEntry at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * The cash in the drawer after it. For a {@code count} it is the cash that was counted.
     */
    public Balance balance() {
        return balance;
    }

    /** Sets {@link #balance()}. */
    public CashEntry balance(Balance balance) {
        this.balance = balance;
        return this;
    }

    /**
     * The user or client that has handled the cash, if that is known.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public CashEntry by(String by) {
        this.by = by;
        return this;
    }

    /**
     * The name that the hotel keeps for that user.
     */
    public String byName() {
        return byName;
    }

    /** Sets {@link #byName()}. */
    public CashEntry byName(String byName) {
        this.byName = byName;
        return this;
    }

    /**
     * The company of a payment or a refund.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public CashEntry companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The business date.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public CashEntry date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * From 1, without gaps.
     */
    public long entryNumber() {
        return entryNumber;
    }

    /** Sets {@link #entryNumber()}. */
    public CashEntry entryNumber(long entryNumber) {
        this.entryNumber = entryNumber;
        return this;
    }

    /**
     * For a {@code count}: the cash that the drawer should have had, in minor units.
     */
    public Long expectedAmount() {
        return expectedAmount;
    }

    /** Sets {@link #expectedAmount()}. */
    public CashEntry expectedAmount(long expectedAmount) {
        this.expectedAmount = expectedAmount;
        return this;
    }

    /**
     * The kind of an entry: {@code cash_in} is the opening float or other cash from the safe, {@code cash_out} goes to the safe
     * or the bank, a {@code payout} is an expense, and a {@code tip_payout} gives tips to staff. A {@code payment} or a {@code refund}
     * follows that of a reservation, a company or a sale.
     */
    public CashEntryKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public CashEntry kind(CashEntryKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The text that staff has given.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public CashEntry reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * The reservation of a payment or a refund.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public CashEntry reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * Its reversal.
     */
    public Long reversedByEntryNumber() {
        return reversedByEntryNumber;
    }

    /** Sets {@link #reversedByEntryNumber()}. */
    public CashEntry reversedByEntryNumber(long reversedByEntryNumber) {
        this.reversedByEntryNumber = reversedByEntryNumber;
        return this;
    }

    /**
     * The entry that it reverses.
     */
    public Long reversesEntryNumber() {
        return reversesEntryNumber;
    }

    /** Sets {@link #reversesEntryNumber()}. */
    public CashEntry reversesEntryNumber(long reversesEntryNumber) {
        this.reversesEntryNumber = reversesEntryNumber;
        return this;
    }

    /**
     * The sale of a payment.
     */
    public Integer saleNumber() {
        return saleNumber;
    }

    /** Sets {@link #saleNumber()}. */
    public CashEntry saleNumber(int saleNumber) {
        this.saleNumber = saleNumber;
        return this;
    }
}
