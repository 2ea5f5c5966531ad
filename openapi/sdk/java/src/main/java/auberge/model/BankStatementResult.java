// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The result of a bank statement.
 */
public final class BankStatementResult {
    @JsonProperty("currency") private String currency;

    @JsonProperty("recorded_count") private int recordedCount;

    @JsonProperty("statement_lines") private List<BankStatementLine> statementLines;

    @JsonProperty("undone_count") private int undoneCount;

    /**
     * That of all amounts.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public BankStatementResult currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The number of lines that this request has recorded.
     */
    public int recordedCount() {
        return recordedCount;
    }

    /** Sets {@link #recordedCount()}. */
    public BankStatementResult recordedCount(int recordedCount) {
        this.recordedCount = recordedCount;
        return this;
    }

    /**
     * All booked lines, as they are afterwards.
     */
    public List<BankStatementLine> statementLines() {
        return statementLines;
    }

    /** Sets {@link #statementLines()}. */
    public BankStatementResult statementLines(List<BankStatementLine> statementLines) {
        this.statementLines = statementLines;
        return this;
    }

    /**
     * The number of lines that it has taken back.
     */
    public int undoneCount() {
        return undoneCount;
    }

    /** Sets {@link #undoneCount()}. */
    public BankStatementResult undoneCount(int undoneCount) {
        this.undoneCount = undoneCount;
        return this;
    }
}
