// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The sums of a period. Revenue is without taxes.
 */
public final class ReportPeriod {
    @JsonProperty("countries") private List<ReportCountry> countries;

    @JsonProperty("open_balance") private Balance openBalance;

    @JsonProperty("other_revenue") private Balance otherRevenue;

    @JsonProperty("payments") private List<ReportPayments> payments;

    @JsonProperty("room_revenue") private Balance roomRevenue;

    @JsonProperty("rooms_available") private long roomsAvailable;

    @JsonProperty("rooms_sold") private long roomsSold;

    @JsonProperty("sources") private List<ReportSource> sources;

    @JsonProperty("taxes") private List<ReportTax> taxes;

    @JsonProperty("tourist_taxes") private List<ReportTax> touristTaxes;

    @JsonProperty("untaxed_revenue") private Balance untaxedRevenue;

    /**
     * By country of residence, the most nights first.
     */
    public List<ReportCountry> countries() {
        return countries;
    }

    /** Sets {@link #countries()}. */
    public ReportPeriod countries(List<ReportCountry> countries) {
        this.countries = countries;
        return this;
    }

    /**
     * The amount that is still due for stays that ended in the period.
     */
    public Balance openBalance() {
        return openBalance;
    }

    /** Sets {@link #openBalance()}. */
    public ReportPeriod openBalance(Balance openBalance) {
        this.openBalance = openBalance;
        return this;
    }

    /**
     * Extras, incidentals and fees, less discounts.
     */
    public Balance otherRevenue() {
        return otherRevenue;
    }

    /** Sets {@link #otherRevenue()}. */
    public ReportPeriod otherRevenue(Balance otherRevenue) {
        this.otherRevenue = otherRevenue;
        return this;
    }

    /**
     * By method.
     */
    public List<ReportPayments> payments() {
        return payments;
    }

    /** Sets {@link #payments()}. */
    public ReportPeriod payments(List<ReportPayments> payments) {
        this.payments = payments;
        return this;
    }

    /**
     * The price of these rooms.
     */
    public Balance roomRevenue() {
        return roomRevenue;
    }

    /** Sets {@link #roomRevenue()}. */
    public ReportPeriod roomRevenue(Balance roomRevenue) {
        this.roomRevenue = roomRevenue;
        return this;
    }

    /**
     * The inventory, without rooms that are out of order.
     */
    public long roomsAvailable() {
        return roomsAvailable;
    }

    /** Sets {@link #roomsAvailable()}. */
    public ReportPeriod roomsAvailable(long roomsAvailable) {
        this.roomsAvailable = roomsAvailable;
        return this;
    }

    /**
     * Without holds, cancellations and no-shows.
     */
    public long roomsSold() {
        return roomsSold;
    }

    /** Sets {@link #roomsSold()}. */
    public ReportPeriod roomsSold(long roomsSold) {
        this.roomsSold = roomsSold;
        return this;
    }

    /**
     * By source, the highest revenue first.
     */
    public List<ReportSource> sources() {
        return sources;
    }

    /** Sets {@link #sources()}. */
    public ReportPeriod sources(List<ReportSource> sources) {
        this.sources = sources;
        return this;
    }

    /**
     * By tax and rate.
     */
    public List<ReportTax> taxes() {
        return taxes;
    }

    /** Sets {@link #taxes()}. */
    public ReportPeriod taxes(List<ReportTax> taxes) {
        this.taxes = taxes;
        return this;
    }

    /**
     * The tourist taxes of the nights.
     */
    public List<ReportTax> touristTaxes() {
        return touristTaxes;
    }

    /** Sets {@link #touristTaxes()}. */
    public ReportPeriod touristTaxes(List<ReportTax> touristTaxes) {
        this.touristTaxes = touristTaxes;
        return this;
    }

    /**
     * The revenue that has no tax.
     */
    public Balance untaxedRevenue() {
        return untaxedRevenue;
    }

    /** Sets {@link #untaxedRevenue()}. */
    public ReportPeriod untaxedRevenue(Balance untaxedRevenue) {
        this.untaxedRevenue = untaxedRevenue;
        return this;
    }
}
