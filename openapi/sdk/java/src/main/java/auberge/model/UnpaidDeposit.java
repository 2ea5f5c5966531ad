// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A deposit that is due by a date.
 */
public final class UnpaidDeposit {
    @JsonProperty("account_holder") private String accountHolder;

    @JsonProperty("amount") private long amount;

    @JsonProperty("bic") private String bic;

    @JsonProperty("currency") private String currency;

    @JsonProperty("due_on") private LocalDate dueOn;

    @JsonProperty("iban") private String iban;

    @JsonProperty("reference") private String reference;

    /**
     * The holder of the hotel's account. Absent, like {@code iban}, if the hotel had not entered one.
     */
    public String accountHolder() {
        return accountHolder;
    }

    /** Sets {@link #accountHolder()}. */
    public UnpaidDeposit accountHolder(String accountHolder) {
        this.accountHolder = accountHolder;
        return this;
    }

    /**
     * The part that is still unpaid, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public UnpaidDeposit amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * Its bank.
     */
    public String bic() {
        return bic;
    }

    /** Sets {@link #bic()}. */
    public UnpaidDeposit bic(String bic) {
        this.bic = bic;
        return this;
    }

    /**
     * The currency code (ISO 4217).
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public UnpaidDeposit currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The last day to pay.
     */
    public LocalDate dueOn() {
        return dueOn;
    }

    /** Sets {@link #dueOn()}. */
    public UnpaidDeposit dueOn(LocalDate dueOn) {
        this.dueOn = dueOn;
        return this;
    }

    /**
     * The account.
     */
    public String iban() {
        return iban;
    }

    /** Sets {@link #iban()}. */
    public UnpaidDeposit iban(String iban) {
        this.iban = iban;
        return this;
    }

    /**
     * The reference for the transfer: the booking number.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public UnpaidDeposit reference(String reference) {
        this.reference = reference;
        return this;
    }
}
