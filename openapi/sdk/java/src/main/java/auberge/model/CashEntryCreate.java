// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An entry that staff makes.
 */
public final class CashEntryCreate {
    @JsonProperty("amount") private Money amount;

    @JsonProperty("kind") private CashEntryKind kind;

    @JsonProperty("reason") private String reason;

    /**
     * In the currency of the property. For a {@code count}, all cash in the drawer.
     */
    public Money amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public CashEntryCreate amount(Money amount) {
        this.amount = amount;
        return this;
    }

    /**
     * {@code cash_in}, {@code cash_out}, {@code payout}, {@code tip_payout} or {@code count}.
     */
    public CashEntryKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public CashEntryCreate kind(CashEntryKind kind) {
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
