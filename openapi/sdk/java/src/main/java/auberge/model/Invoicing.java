// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The seller's details and terms on invoices. The address and the VAT id are the hotel's.
 */
public final class Invoicing {
    @JsonProperty("bic") private String bic;

    @JsonProperty("disabled") private Boolean disabled;

    @JsonProperty("first_number") private Integer firstNumber;

    @JsonProperty("footer") private String footer;

    @JsonProperty("iban") private String iban;

    @JsonProperty("legal_name") private String legalName;

    @JsonProperty("payment_days") private Integer paymentDays;

    @JsonProperty("prefix") private String prefix;

    /**
     * The bank of that account.
     */
    public String bic() {
        return bic;
    }

    /** Sets {@link #bic()}. */
    public Invoicing bic(String bic) {
        this.bic = bic;
        return this;
    }

    /**
     * Whether no invoices are issued, automatically or by staff. Where the law requires a certified system, it is
     * true without an entry in the hotel's {@code acknowledged_uncertified}.
     */
    public Boolean disabled() {
        return disabled;
    }

    /** Sets {@link #disabled()}. */
    public Invoicing disabled(boolean disabled) {
        this.disabled = disabled;
        return this;
    }

    /**
     * The number of the first invoice, to continue the series of an earlier system; 1 by default.
     */
    public Integer firstNumber() {
        return firstNumber;
    }

    /** Sets {@link #firstNumber()}. */
    public Invoicing firstNumber(int firstNumber) {
        this.firstNumber = firstNumber;
        return this;
    }

    /**
     * Legal notices, such as the entry in the trade register.
     */
    public String footer() {
        return footer;
    }

    /** Sets {@link #footer()}. */
    public Invoicing footer(String footer) {
        this.footer = footer;
        return this;
    }

    /**
     * The account for bank transfers.
     */
    public String iban() {
        return iban;
    }

    /** Sets {@link #iban()}. */
    public Invoicing iban(String iban) {
        this.iban = iban;
        return this;
    }

    /**
     * The company or person that runs the hotel; by default the hotel's name.
     */
    public String legalName() {
        return legalName;
    }

    /** Sets {@link #legalName()}. */
    public Invoicing legalName(String legalName) {
        this.legalName = legalName;
        return this;
    }

    /**
     * The days to pay of a buyer with a VAT ID, unless the invoice names others; 0 by default.
     */
    public Integer paymentDays() {
        return paymentDays;
    }

    /** Sets {@link #paymentDays()}. */
    public Invoicing paymentDays(int paymentDays) {
        this.paymentDays = paymentDays;
        return this;
    }

    /**
     * The start of each number; {@code INV-} by default. Numbers go on when it changes. Those of tests have {@code TEST-} before
     * it.
     */
    public String prefix() {
        return prefix;
    }

    /** Sets {@link #prefix()}. */
    public Invoicing prefix(String prefix) {
        this.prefix = prefix;
        return this;
    }
}
