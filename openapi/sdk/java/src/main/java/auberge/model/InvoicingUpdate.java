// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class InvoicingUpdate {
    @JsonProperty("bic") private Optional<String> bic;

    @JsonProperty("disabled") private Boolean disabled;

    @JsonProperty("first_number") private Optional<Integer> firstNumber;

    @JsonProperty("footer") private Optional<String> footer;

    @JsonProperty("iban") private Optional<String> iban;

    @JsonProperty("legal_name") private Optional<String> legalName;

    @JsonProperty("payment_days") private Optional<Integer> paymentDays;

    @JsonProperty("prefix") private Optional<String> prefix;

    /**
     * The bank of that account.
     */
    public InvoicingUpdate bic(String bic) {
        this.bic = Optional.ofNullable(bic);
        return this;
    }

    /**
     * Whether no invoices are issued, automatically or by staff. Where the law requires a certified system, it is
     * true without an entry in the hotel's {@code acknowledged_uncertified}.
     */
    public InvoicingUpdate disabled(boolean disabled) {
        this.disabled = disabled;
        return this;
    }

    /**
     * The number of the first invoice, to continue the series of an earlier system; 1 by default.
     */
    public InvoicingUpdate firstNumber(Integer firstNumber) {
        this.firstNumber = Optional.ofNullable(firstNumber);
        return this;
    }

    /**
     * Legal notices, such as the entry in the trade register.
     */
    public InvoicingUpdate footer(String footer) {
        this.footer = Optional.ofNullable(footer);
        return this;
    }

    /**
     * The account for bank transfers.
     */
    public InvoicingUpdate iban(String iban) {
        this.iban = Optional.ofNullable(iban);
        return this;
    }

    /**
     * The company or person that runs the hotel; by default the hotel's name.
     */
    public InvoicingUpdate legalName(String legalName) {
        this.legalName = Optional.ofNullable(legalName);
        return this;
    }

    /**
     * The days to pay of a buyer with a VAT ID, unless the invoice names others; 0 by default.
     */
    public InvoicingUpdate paymentDays(Integer paymentDays) {
        this.paymentDays = Optional.ofNullable(paymentDays);
        return this;
    }

    /**
     * The start of each number; {@code INV-} by default. Numbers go on when it changes. Those of tests have {@code TEST-} before
     * it.
     */
    public InvoicingUpdate prefix(String prefix) {
        this.prefix = Optional.ofNullable(prefix);
        return this;
    }
}
