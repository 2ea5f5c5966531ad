// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A line of a bank statement, and its match.
 */
public final class BankStatementLine {
    @JsonProperty("counterparty") private String counterparty;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("detail") private String detail;

    @JsonProperty("line") private long line;

    @JsonProperty("match_key") private String matchKey;

    @JsonProperty("match_reason") private String matchReason;

    @JsonProperty("match_status") private String matchStatus;

    @JsonProperty("net_amount") private long netAmount;

    @JsonProperty("remittance") private String remittance;

    @JsonProperty("suggestions") private List<BankStatementShare> suggestions;

    @JsonProperty("transfers") private List<BankStatementShare> transfers;

    /**
     * The name of the payer or the payee.
     */
    public String counterparty() {
        return counterparty;
    }

    /** Sets {@link #counterparty()}. */
    public BankStatementLine counterparty(String counterparty) {
        this.counterparty = counterparty;
        return this;
    }

    /**
     * The day on which the bank has booked it.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public BankStatementLine date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * Why it was not recorded, or not taken back.
     */
    public String detail() {
        return detail;
    }

    /** Sets {@link #detail()}. */
    public BankStatementLine detail(String detail) {
        this.detail = detail;
        return this;
    }

    /**
     * Its line in a table, or its place in CAMT, from 1.
     */
    public long line() {
        return line;
    }

    /** Sets {@link #line()}. */
    public BankStatementLine line(long line) {
        this.line = line;
        return this;
    }

    /**
     * For {@code accept} and {@code undo}. It changes with the match.
     */
    public String matchKey() {
        return matchKey;
    }

    /** Sets {@link #matchKey()}. */
    public BankStatementLine matchKey(String matchKey) {
        this.matchKey = matchKey;
        return this;
    }

    /**
     * The evidence for the {@code suggestions}: {@code booking_number}, {@code invoice_number}, {@code similar_number}, {@code name} or
     * {@code amount}.
     */
    public String matchReason() {
        return matchReason;
    }

    /** Sets {@link #matchReason()}. */
    public BankStatementLine matchReason(String matchReason) {
        this.matchReason = matchReason;
        return this;
    }

    /**
     * {@code recorded}; {@code certain}, in a dry run; {@code likely}; {@code possible_duplicate} of the {@code transfers}; {@code
     * returned} by the bank; {@code undone}, if it was taken back; or {@code unmatched}.
     */
    public String matchStatus() {
        return matchStatus;
    }

    /** Sets {@link #matchStatus()}. */
    public BankStatementLine matchStatus(String matchStatus) {
        this.matchStatus = matchStatus;
        return this;
    }

    /**
     * In minor units. Negative if the money has left the account.
     */
    public long netAmount() {
        return netAmount;
    }

    /** Sets {@link #netAmount()}. */
    public BankStatementLine netAmount(long netAmount) {
        this.netAmount = netAmount;
        return this;
    }

    /**
     * The payment reference.
     */
    public String remittance() {
        return remittance;
    }

    /** Sets {@link #remittance()}. */
    public BankStatementLine remittance(String remittance) {
        this.remittance = remittance;
        return this;
    }

    /**
     * The payments to record.
     */
    public List<BankStatementShare> suggestions() {
        return suggestions;
    }

    /** Sets {@link #suggestions()}. */
    public BankStatementLine suggestions(List<BankStatementShare> suggestions) {
        this.suggestions = suggestions;
        return this;
    }

    /**
     * The payments that the line is, may be, or returns.
     */
    public List<BankStatementShare> transfers() {
        return transfers;
    }

    /** Sets {@link #transfers()}. */
    public BankStatementLine transfers(List<BankStatementShare> transfers) {
        this.transfers = transfers;
        return this;
    }
}
