// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An amount that the hotel gives up.
 */
public final class CompanyWriteOffCreate {
    @JsonProperty("amount") private long amount;

    @JsonProperty("entry_number") private long entryNumber;

    @JsonProperty("kind") private WriteOffKind kind;

    @JsonProperty("reason") private String reason;

    /**
     * At most its open amount, in minor units of the hotel's currency.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public CompanyWriteOffCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * One of the account's {@code open_items}: an invoice, or a payment with credit.
     */
    public long entryNumber() {
        return entryNumber;
    }

    /** Sets {@link #entryNumber()}. */
    public CompanyWriteOffCreate entryNumber(long entryNumber) {
        this.entryNumber = entryNumber;
        return this;
    }

    /**
     * The expense. Credit can only be written off as {@code rounding}.
     */
    public WriteOffKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public CompanyWriteOffCreate kind(WriteOffKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * An erasure keeps it, so it must not name a guest.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public CompanyWriteOffCreate reason(String reason) {
        this.reason = reason;
        return this;
    }
}
