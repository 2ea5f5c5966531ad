// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * An exemption from tourist tax.
 */
public final class FolioTaxWaiverCreate {
    @JsonProperty("exempt_persons") private Integer exemptPersons;

    @JsonProperty("payer") private Payer payer;

    @JsonProperty("reason") private String reason;

    @JsonProperty("reference") private String reference;

    @JsonProperty("stay_id") private String stayId;

    /**
     * So many guests of the stay owe no tourist tax, with those of earlier waivers.
     */
    public Integer exemptPersons() {
        return exemptPersons;
    }

    /** Sets {@link #exemptPersons()}. */
    public FolioTaxWaiverCreate exemptPersons(int exemptPersons) {
        this.exemptPersons = exemptPersons;
        return this;
    }

    /**
     * By default that of the folio's {@code routing}; for a discount, that of its lines. Naming one needs {@code billing:write}.
     */
    public Payer payer() {
        return payer;
    }

    /** Sets {@link #payer()}. */
    public FolioTaxWaiverCreate payer(Payer payer) {
        this.payer = payer;
        return this;
    }

    /**
     * Why they are exempt. Only staff reads it, and it is erased with the guest.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public FolioTaxWaiverCreate reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * Your own name for the line, such as the number of a check. If you have posted it to this folio before, nothing
     * is posted, and the response is the first line: also after its reversal, and after the guest has left.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public FolioTaxWaiverCreate reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The stay that it is for. By default the only one, or else the whole booking.
     */
    public String stayId() {
        return stayId;
    }

    /** Sets {@link #stayId()}. */
    public FolioTaxWaiverCreate stayId(String stayId) {
        this.stayId = stayId;
        return this;
    }
}
