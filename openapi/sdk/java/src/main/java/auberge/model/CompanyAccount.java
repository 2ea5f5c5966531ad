// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * The present state of a company's account.
 */
public final class CompanyAccount {
    @JsonProperty("ages") private OpenAmounts ages;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("open_items") private List<CompanyEntry> openItems;

    @JsonProperty("uninvoiced_reservations") private List<UninvoicedReservation> uninvoicedReservations;

    @JsonProperty("uninvoiced_total") private Balance uninvoicedTotal;

    @JsonProperty("unsettled_reservations") private List<CompanyReservationItem> unsettledReservations;

    @JsonProperty("unsettled_total") private Balance unsettledTotal;

    /**
     * Its open items by age.
     */
    public OpenAmounts ages() {
        return ages;
    }

    /** Sets {@link #ages()}. */
    public CompanyAccount ages(OpenAmounts ages) {
        this.ages = ages;
        return this;
    }

    /**
     * The local date today.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public CompanyAccount date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The invoices that are not paid and the payments with credit, the oldest first; at most 5,000.
     */
    public List<CompanyEntry> openItems() {
        return openItems;
    }

    /** Sets {@link #openItems()}. */
    public CompanyAccount openItems(List<CompanyEntry> openItems) {
        this.openItems = openItems;
        return this;
    }

    /**
     * The reservations with charges that are on no invoice; the earliest 1,000.
     */
    public List<UninvoicedReservation> uninvoicedReservations() {
        return uninvoicedReservations;
    }

    /** Sets {@link #uninvoicedReservations()}. */
    public CompanyAccount uninvoicedReservations(List<UninvoicedReservation> uninvoicedReservations) {
        this.uninvoicedReservations = uninvoicedReservations;
        return this;
    }

    /**
     * The sum of all charges that are on no invoice, also of nights to come.
     */
    public Balance uninvoicedTotal() {
        return uninvoicedTotal;
    }

    /** Sets {@link #uninvoicedTotal()}. */
    public CompanyAccount uninvoicedTotal(Balance uninvoicedTotal) {
        this.uninvoicedTotal = uninvoicedTotal;
        return this;
    }

    /**
     * The reservations with a collected amount or commission that no settlement has; the 1,000 that end first.
     */
    public List<CompanyReservationItem> unsettledReservations() {
        return unsettledReservations;
    }

    /** Sets {@link #unsettledReservations()}. */
    public CompanyAccount unsettledReservations(List<CompanyReservationItem> unsettledReservations) {
        this.unsettledReservations = unsettledReservations;
        return this;
    }

    /**
     * The collected amounts less the commission of all such reservations, also of stays to come.
     */
    public Balance unsettledTotal() {
        return unsettledTotal;
    }

    /** Sets {@link #unsettledTotal()}. */
    public CompanyAccount unsettledTotal(Balance unsettledTotal) {
        this.unsettledTotal = unsettledTotal;
        return this;
    }
}
