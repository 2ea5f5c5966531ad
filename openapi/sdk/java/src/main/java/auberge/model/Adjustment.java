// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A posting by which staff has lowered a price, taken something back or paid money out.
 */
public final class Adjustment {
    @JsonProperty("amount") private long amount;

    @JsonProperty("by") private String by;

    @JsonProperty("by_name") private String byName;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("currency") private String currency;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("kind") private String kind;

    @JsonProperty("list_total") private Balance listTotal;

    @JsonProperty("reason") private String reason;

    @JsonProperty("reservation_id") private String reservationId;

    /**
     * In minor units. For an agreed price it is the reduction of {@code list_total}, and only then can it be negative.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public Adjustment amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The user or client that has posted it.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public Adjustment by(String by) {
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
    public Adjustment byName(String byName) {
        this.byName = byName;
        return this;
    }

    /**
     * The company whose account has it.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public Adjustment companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The currency of {@code amount} (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public Adjustment currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The business date of the posting.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public Adjustment date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * A {@code refund} goes to a guest or a company, a {@code payout} is an expense in the cash book, and a {@code tip_payout} goes to
     * staff. A waiver is a {@code discount}. {@code moved_credit} goes to another booking, and taking it back is a {@code reversal}.
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public Adjustment kind(String kind) {
        this.kind = kind;
        return this;
    }

    /**
     * For an agreed price: the total that the reservation would have had without it.
     */
    public Balance listTotal() {
        return listTotal;
    }

    /** Sets {@link #listTotal()}. */
    public Adjustment listTotal(Balance listTotal) {
        this.listTotal = listTotal;
        return this;
    }

    /**
     * The reason that staff has given.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public Adjustment reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * Its reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public Adjustment reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }
}
