// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An amount on an account: one side of an entry, or a balance.
 */
public final class JournalPosting {
    @JsonProperty("account") private String account;

    @JsonProperty("account_number") private String accountNumber;

    @JsonProperty("amount") private long amount;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("tax_percent") private Double taxPercent;

    /**
     * Such as {@code revenue:rooms}, {@code tax:vat:7}, {@code deposits}, {@code guests} or {@code cash}. The guide Books lists them.
     */
    public String account() {
        return account;
    }

    /** Sets {@link #account()}. */
    public JournalPosting account(String account) {
        this.account = account;
        return this;
    }

    /**
     * By the hotel's present {@code accounting}.
     */
    public String accountNumber() {
        return accountNumber;
    }

    /** Sets {@link #accountNumber()}. */
    public JournalPosting accountNumber(String accountNumber) {
        this.accountNumber = accountNumber;
        return this;
    }

    /**
     * In minor units. Debits are positive, and credits negative.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public JournalPosting amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * With the account {@code companies}, which includes portals and agents.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public JournalPosting companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The rate of a tax. For revenue and deposits, that of their VAT.
     */
    public Double taxPercent() {
        return taxPercent;
    }

    /** Sets {@link #taxPercent()}. */
    public JournalPosting taxPercent(double taxPercent) {
        this.taxPercent = taxPercent;
        return this;
    }
}
