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

    @JsonProperty("levy_kind") private String levyKind;

    @JsonProperty("levy_name") private String levyName;

    @JsonProperty("levy_percent") private Double levyPercent;

    @JsonProperty("net_amount") private long netAmount;

    @JsonProperty("quantity") private int quantity;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("vat_percent") private Double vatPercent;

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
     * With {@code levy_name}: {@code sales}, {@code service_charge} or {@code tourist}.
     */
    public String levyKind() {
        return levyKind;
    }

    /** Sets {@link #levyKind()}. */
    public InvoiceLine levyKind(String levyKind) {
        this.levyKind = levyKind;
        return this;
    }

    /**
     * If the line itself is a service charge or a tax other than VAT: its name.
     */
    public String levyName() {
        return levyName;
    }

    /** Sets {@link #levyName()}. */
    public InvoiceLine levyName(String levyName) {
        this.levyName = levyName;
        return this;
    }

    /**
     * With {@code levy_name}: its rate. Absent for a tax with an amount for each person and night.
     */
    public Double levyPercent() {
        return levyPercent;
    }

    /** Sets {@link #levyPercent()}. */
    public InvoiceLine levyPercent(double levyPercent) {
        this.levyPercent = levyPercent;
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

    /**
     * The rate of VAT; absent if it is not subject to VAT.
     */
    public Double vatPercent() {
        return vatPercent;
    }

    /** Sets {@link #vatPercent()}. */
    public InvoiceLine vatPercent(double vatPercent) {
        this.vatPercent = vatPercent;
        return this;
    }
}
