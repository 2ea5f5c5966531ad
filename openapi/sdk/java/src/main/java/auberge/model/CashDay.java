// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The sums of a business day.
 */
public final class CashDay {
    @JsonProperty("cashiers") private List<CashDayPerson> cashiers;

    @JsonProperty("closing_balance") private Balance closingBalance;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("opening_balance") private Balance openingBalance;

    @JsonProperty("takings") private List<CashDayMethod> takings;

    /**
     * The cash that each person has handled. A reversal counts for the person whose entry it reverses.
     */
    public List<CashDayPerson> cashiers() {
        return cashiers;
    }

    /** Sets {@link #cashiers()}. */
    public CashDay cashiers(List<CashDayPerson> cashiers) {
        this.cashiers = cashiers;
        return this;
    }

    /**
     * The cash in the drawer after the day's last entry so far.
     */
    public Balance closingBalance() {
        return closingBalance;
    }

    /** Sets {@link #closingBalance()}. */
    public CashDay closingBalance(Balance closingBalance) {
        this.closingBalance = closingBalance;
        return this;
    }

    /**
     * The business date.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public CashDay date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The cash in the drawer before the day's first entry.
     */
    public Balance openingBalance() {
        return openingBalance;
    }

    /** Sets {@link #openingBalance()}. */
    public CashDay openingBalance(Balance openingBalance) {
        this.openingBalance = openingBalance;
        return this;
    }

    /**
     * The payments and refunds by each method that has any.
     */
    public List<CashDayMethod> takings() {
        return takings;
    }

    /** Sets {@link #takings()}. */
    public CashDay takings(List<CashDayMethod> takings) {
        this.takings = takings;
        return this;
    }
}
