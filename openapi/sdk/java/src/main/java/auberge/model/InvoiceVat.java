// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The VAT at one rate.
 */
public final class InvoiceVat {
    @JsonProperty("amount") private long amount;

    @JsonProperty("net_amount") private long netAmount;

    @JsonProperty("percent") private Double percent;

    @JsonProperty("tax_name") private String taxName;

    /**
     * The tax, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public InvoiceVat amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The sum of the lines, in minor units.
     */
    public long netAmount() {
        return netAmount;
    }

    /** Sets {@link #netAmount()}. */
    public InvoiceVat netAmount(long netAmount) {
        this.netAmount = netAmount;
        return this;
    }

    /**
     * The rate; absent for amounts that are not subject to VAT.
     */
    public Double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public InvoiceVat percent(double percent) {
        this.percent = percent;
        return this;
    }

    /**
     * The hotel's name for it; absent without a rate.
     */
    public String taxName() {
        return taxName;
    }

    /** Sets {@link #taxName()}. */
    public InvoiceVat taxName(String taxName) {
        this.taxName = taxName;
        return this;
    }
}
