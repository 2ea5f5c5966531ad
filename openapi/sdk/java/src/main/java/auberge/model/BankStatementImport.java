// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A bank statement, with the decisions about its lines.
 */
public final class BankStatementImport {
    @JsonProperty("accept") private List<String> accept;

    @JsonProperty("corrections") private List<BankLineCorrection> corrections;

    @JsonProperty("statement_file") private String statementFile;

    @JsonProperty("undo") private List<String> undo;

    /**
     * The {@code match_key} of each line whose {@code suggestions} are to be recorded.
     */
    public List<String> accept() {
        return accept;
    }

    /** Sets {@link #accept()}. */
    public BankStatementImport accept(List<String> accept) {
        this.accept = accept;
        return this;
    }

    /**
     * The right references of lines that have a wrong one, or none.
     */
    public List<BankLineCorrection> corrections() {
        return corrections;
    }

    /** Sets {@link #corrections()}. */
    public BankStatementImport corrections(List<BankLineCorrection> corrections) {
        this.corrections = corrections;
        return this;
    }

    /**
     * The file in Base64, with at most 16 MiB and 10,000 lines: CAMT.053, a ZIP archive of such files, or a bank's
     * CSV, XLS or XLSX.
     */
    public String statementFile() {
        return statementFile;
    }

    /** Sets {@link #statementFile()}. */
    public BankStatementImport statementFile(String statementFile) {
        this.statementFile = statementFile;
        return this;
    }

    /**
     * The {@code match_key} of each line that is {@code recorded} or {@code returned}, and whose {@code transfers} are to be voided. It
     * needs {@code refunds:write} and a recent sign-in.
     */
    public List<String> undo() {
        return undo;
    }

    /** Sets {@link #undo()}. */
    public BankStatementImport undo(List<String> undo) {
        this.undo = undo;
        return this;
    }
}
