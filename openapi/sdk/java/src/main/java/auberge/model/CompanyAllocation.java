// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The part of a payment or a write-off that settles another entry.
 */
public final class CompanyAllocation {
    @JsonProperty("amount") private long amount;

    @JsonProperty("entry_number") private long entryNumber;

    @JsonProperty("invoice_id") private String invoiceId;

    /**
     * The part, in minor units of the entry's currency.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public CompanyAllocation amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The other entry.
     */
    public long entryNumber() {
        return entryNumber;
    }

    /** Sets {@link #entryNumber()}. */
    public CompanyAllocation entryNumber(long entryNumber) {
        this.entryNumber = entryNumber;
        return this;
    }

    /**
     * The invoice; absent if neither entry is one.
     */
    public String invoiceId() {
        return invoiceId;
    }

    /** Sets {@link #invoiceId()}. */
    public CompanyAllocation invoiceId(String invoiceId) {
        this.invoiceId = invoiceId;
        return this;
    }
}
