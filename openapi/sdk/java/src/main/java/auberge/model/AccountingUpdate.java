// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class AccountingUpdate {
    @JsonProperty("account_digits") private Integer accountDigits;

    @JsonProperty("account_numbers") private List<AccountNumber> accountNumbers;

    @JsonProperty("chart") private Optional<ChartOfAccounts> chart;

    @JsonProperty("client_number") private Integer clientNumber;

    @JsonProperty("consultant_number") private Integer consultantNumber;

    @JsonProperty("fiscal_year_month") private Integer fiscalYearMonth;

    /**
     * The length of the numbers of general ledger accounts at DATEV (Sachkontenlänge).
     */
    public AccountingUpdate accountDigits(int accountDigits) {
        this.accountDigits = accountDigits;
        return this;
    }

    /**
     * The hotel's own numbers.
     */
    public AccountingUpdate accountNumbers(List<AccountNumber> accountNumbers) {
        this.accountNumbers = accountNumbers;
        return this;
    }

    /**
     * The chart whose usual numbers the accounts without one of their own have. Absent: they have none, except in
     * DATEV batches and in the CSV files of German hotels, which then use SKR 03. With a chart, a hotel outside
     * Germany is offered DATEV too.
     */
    public AccountingUpdate chart(ChartOfAccounts chart) {
        this.chart = Optional.ofNullable(chart);
        return this;
    }

    /**
     * The number of the hotel at the tax adviser (Mandantennummer).
     */
    public AccountingUpdate clientNumber(int clientNumber) {
        this.clientNumber = clientNumber;
        return this;
    }

    /**
     * The number of the tax adviser at DATEV (Beraternummer).
     */
    public AccountingUpdate consultantNumber(int consultantNumber) {
        this.consultantNumber = consultantNumber;
        return this;
    }

    /**
     * The month with which the fiscal year begins; 1 is January.
     */
    public AccountingUpdate fiscalYearMonth(int fiscalYearMonth) {
        this.fiscalYearMonth = fiscalYearMonth;
        return this;
    }
}
