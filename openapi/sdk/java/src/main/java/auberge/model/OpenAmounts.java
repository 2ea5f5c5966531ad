// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The open amounts of invoices by the days since they were due.
 */
public final class OpenAmounts {
    @JsonProperty("balance") private Balance balance;

    @JsonProperty("credit") private Money credit;

    @JsonProperty("not_due") private Money notDue;

    @JsonProperty("overdue_over_90_days") private Money overdueOver90Days;

    @JsonProperty("overdue_up_to_30_days") private Money overdueUpTo30Days;

    @JsonProperty("overdue_up_to_60_days") private Money overdueUpTo60Days;

    @JsonProperty("overdue_up_to_90_days") private Money overdueUpTo90Days;

    /**
     * All open amounts, less the credit.
     */
    public Balance balance() {
        return balance;
    }

    /** Sets {@link #balance()}. */
    public OpenAmounts balance(Balance balance) {
        this.balance = balance;
        return this;
    }

    /**
     * The payments that settle no invoice.
     */
    public Money credit() {
        return credit;
    }

    /** Sets {@link #credit()}. */
    public OpenAmounts credit(Money credit) {
        this.credit = credit;
        return this;
    }

    /**
     * Due today or later.
     * - {@code overdue_over_90_days}: Overdue by more than 90 days.
     * - {@code overdue_up_to_30_days}: Overdue by 1 to 30 days.
     * - {@code overdue_up_to_60_days}: Overdue by 31 to 60 days.
     * - {@code overdue_up_to_90_days}: Overdue by 61 to 90 days.
     */
    public Money notDue() {
        return notDue;
    }

    /** Sets {@link #notDue()}. */
    public OpenAmounts notDue(Money notDue) {
        this.notDue = notDue;
        return this;
    }

    /**
     * An amount of money.
     */
    public Money overdueOver90Days() {
        return overdueOver90Days;
    }

    /** Sets {@link #overdueOver90Days()}. */
    public OpenAmounts overdueOver90Days(Money overdueOver90Days) {
        this.overdueOver90Days = overdueOver90Days;
        return this;
    }

    /**
     * An amount of money.
     */
    public Money overdueUpTo30Days() {
        return overdueUpTo30Days;
    }

    /** Sets {@link #overdueUpTo30Days()}. */
    public OpenAmounts overdueUpTo30Days(Money overdueUpTo30Days) {
        this.overdueUpTo30Days = overdueUpTo30Days;
        return this;
    }

    /**
     * An amount of money.
     */
    public Money overdueUpTo60Days() {
        return overdueUpTo60Days;
    }

    /** Sets {@link #overdueUpTo60Days()}. */
    public OpenAmounts overdueUpTo60Days(Money overdueUpTo60Days) {
        this.overdueUpTo60Days = overdueUpTo60Days;
        return this;
    }

    /**
     * An amount of money.
     */
    public Money overdueUpTo90Days() {
        return overdueUpTo90Days;
    }

    /** Sets {@link #overdueUpTo90Days()}. */
    public OpenAmounts overdueUpTo90Days(Money overdueUpTo90Days) {
        this.overdueUpTo90Days = overdueUpTo90Days;
        return this;
    }
}
