// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A part of a guest's balance that the hotel gives up.
 */
public final class WriteOffCreate {
    @JsonProperty("amount") private long amount;

    @JsonProperty("kind") private WriteOffKind kind;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("reason") private String reason;

    /**
     * In minor units, and at most the amount that the payer owes. For {@code rounding} it can be a part of their credit
     * instead.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public WriteOffCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The expense.
     */
    public WriteOffKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public WriteOffCreate kind(WriteOffKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The booker or a guest. By default the only one with a balance, or else the booker.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public WriteOffCreate payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * Only staff reads it, and it is erased with the guest.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public WriteOffCreate reason(String reason) {
        this.reason = reason;
        return this;
    }
}
