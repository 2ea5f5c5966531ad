// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The entries of an account in a period.
 */
public final class CompanyStatement {
    @JsonProperty("account_entries") private List<CompanyEntry> accountEntries;

    @JsonProperty("closing_balance") private Balance closingBalance;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("opening_balance") private Balance openingBalance;

    @JsonProperty("to") private LocalDate to;

    /**
     * In the order of their posting.
     */
    public List<CompanyEntry> accountEntries() {
        return accountEntries;
    }

    /** Sets {@link #accountEntries()}. */
    public CompanyStatement accountEntries(List<CompanyEntry> accountEntries) {
        this.accountEntries = accountEntries;
        return this;
    }

    /**
     * The company's debt at the end of the period.
     */
    public Balance closingBalance() {
        return closingBalance;
    }

    /** Sets {@link #closingBalance()}. */
    public CompanyStatement closingBalance(Balance closingBalance) {
        this.closingBalance = closingBalance;
        return this;
    }

    /**
     * The first date.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public CompanyStatement from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The company's debt before the period.
     */
    public Balance openingBalance() {
        return openingBalance;
    }

    /** Sets {@link #openingBalance()}. */
    public CompanyStatement openingBalance(Balance openingBalance) {
        this.openingBalance = openingBalance;
        return this;
    }

    /**
     * The last date, included.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public CompanyStatement to(LocalDate to) {
        this.to = to;
        return this;
    }
}
