// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An entry that staff makes.
 */
public final class CashEntryCreate {
    @JsonProperty("allow_overdraft") private Boolean allowOverdraft;

    @JsonProperty("amount") private long amount;

    @JsonProperty("kind") private ManualCashKind kind;

    @JsonProperty("reason") private String reason;

    /**
     * Confirms a {@code tip_payout} of more than the tips that are owed.
     */
    public Boolean allowOverdraft() {
        return allowOverdraft;
    }

    /** Sets {@link #allowOverdraft()}. */
    public CashEntryCreate allowOverdraft(boolean allowOverdraft) {
        this.allowOverdraft = allowOverdraft;
        return this;
    }

    /**
     * In minor units of the hotel's currency. For a {@code count}, all cash in the drawer; for others, more than 0.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public CashEntryCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The kind of an entry that staff makes: {@code cash_in} is the opening float or other cash from the safe, {@code cash_out}
     * goes to the safe or the bank, a {@code payout} is an expense, and a {@code tip_payout} gives tips to staff. A {@code count}
     * states the cash in the drawer.
     */
    public ManualCashKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public CashEntryCreate kind(ManualCashKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * Required for a {@code payout}. An erasure keeps it, so it must not name a guest.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public CashEntryCreate reason(String reason) {
        this.reason = reason;
        return this;
    }
}
