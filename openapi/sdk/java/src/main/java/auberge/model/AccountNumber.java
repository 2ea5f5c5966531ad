// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The number of an account of the journal.
 */
public final class AccountNumber {
    @JsonProperty("account") private String account;

    @JsonProperty("automatic") private Boolean automatic;

    @JsonProperty("number") private String number;

    @JsonProperty("tax_percent") private Double taxPercent;

    /**
     * Its name in the journal, such as {@code revenue:rooms}.
     */
    public String account() {
        return account;
    }

    /** Sets {@link #account()}. */
    public AccountNumber account(String account) {
        this.account = account;
        return this;
    }

    /**
     * Whether DATEV would add VAT to its postings (Automatikkonto). The usual ones of the chart are known without
     * this.
     */
    public Boolean automatic() {
        return automatic;
    }

    /** Sets {@link #automatic()}. */
    public AccountNumber automatic(boolean automatic) {
        this.automatic = automatic;
        return this;
    }

    /**
     * DATEV takes only digits.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public AccountNumber number(String number) {
        this.number = number;
        return this;
    }

    /**
     * Only for the postings with this rate. Absent: for those whose rate has no number of its own.
     */
    public Double taxPercent() {
        return taxPercent;
    }

    /** Sets {@link #taxPercent()}. */
    public AccountNumber taxPercent(double taxPercent) {
        this.taxPercent = taxPercent;
        return this;
    }
}
