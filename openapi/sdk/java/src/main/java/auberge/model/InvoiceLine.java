// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * Equal charges at one rate of VAT.
 */
public final class InvoiceLine {
    @JsonProperty("description") private String description;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("net_amount") private long netAmount;

    @JsonProperty("percent") private Double percent;

    @JsonProperty("quantity") private int quantity;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("tax_kind") private String taxKind;

    @JsonProperty("tax_name") private String taxName;

    @JsonProperty("tax_percent") private Double taxPercent;

    @JsonProperty("to") private LocalDate to;

    /**
     * As on the document.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public InvoiceLine description(String description) {
        this.description = description;
        return this;
    }

    /**
     * The date of the first charge.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public InvoiceLine from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * In minor units; negative for a discount or a reversal.
     */
    public long netAmount() {
        return netAmount;
    }

    /** Sets {@link #netAmount()}. */
    public InvoiceLine netAmount(long netAmount) {
        this.netAmount = netAmount;
        return this;
    }

    /**
     * The rate of VAT; absent if it is not subject to VAT.
     */
    public Double percent() {
        return percent;
    }

    /** Sets {@link #percent()}. */
    public InvoiceLine percent(double percent) {
        this.percent = percent;
        return this;
    }

    /**
     * The number of nights or items.
     */
    public int quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public InvoiceLine quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * The reservation, on the invoice of a company.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public InvoiceLine reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * With {@code tax_name}: {@code sales}, {@code service_charge} or {@code tourist}.
     */
    public String taxKind() {
        return taxKind;
    }

    /** Sets {@link #taxKind()}. */
    public InvoiceLine taxKind(String taxKind) {
        this.taxKind = taxKind;
        return this;
    }

    /**
     * If the line is a service charge or a tax other than VAT: its name.
     */
    public String taxName() {
        return taxName;
    }

    /** Sets {@link #taxName()}. */
    public InvoiceLine taxName(String taxName) {
        this.taxName = taxName;
        return this;
    }

    /**
     * With {@code tax_name}: its rate. Absent for a tax with an amount for each person and night.
     */
    public Double taxPercent() {
        return taxPercent;
    }

    /** Sets {@link #taxPercent()}. */
    public InvoiceLine taxPercent(double taxPercent) {
        this.taxPercent = taxPercent;
        return this;
    }

    /**
     * The date of the last charge; for nights, the morning after the last.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public InvoiceLine to(LocalDate to) {
        this.to = to;
        return this;
    }
}
