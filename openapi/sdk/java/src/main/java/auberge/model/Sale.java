// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * A sale without a booking. It was charged and paid in one step.
 */
public final class Sale {
    @JsonProperty("by") private String by;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("lines") private List<SaleLine> lines;

    @JsonProperty("paid") private Money paid;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("reversal") private SaleReversal reversal;

    @JsonProperty("sale_number") private int saleNumber;

    @JsonProperty("taxes") private List<FolioTax> taxes;

    @JsonProperty("test") private boolean test;

    @JsonProperty("total") private Money total;

    @JsonProperty("updated_at") private Instant updatedAt;

    /**
     * The user or client that has made it.
     */
    public String by() {
        return by;
    }

    /** Sets {@link #by()}. */
    public Sale by(String by) {
        this.by = by;
        return this;
    }

    /**
     * When it was made.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public Sale createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The business date.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public Sale date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The items that were sold.
     */
    public List<SaleLine> lines() {
        return lines;
    }

    /** Sets {@link #lines()}. */
    public Sale lines(List<SaleLine> lines) {
        this.lines = lines;
        return this;
    }

    /**
     * The money that was taken. It differs from {@code total} if cash was rounded.
     */
    public Money paid() {
        return paid;
    }

    /** Sets {@link #paid()}. */
    public Sale paid(Money paid) {
        this.paid = paid;
        return this;
    }

    /**
     * The code of its payment method.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public Sale paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * Present once it is reversed.
     */
    public SaleReversal reversal() {
        return reversal;
    }

    /** Sets {@link #reversal()}. */
    public Sale reversal(SaleReversal reversal) {
        this.reversal = reversal;
        return this;
    }

    /**
     * From 1, without gaps.
     */
    public int saleNumber() {
        return saleNumber;
    }

    /** Sets {@link #saleNumber()}. */
    public Sale saleNumber(int saleNumber) {
        this.saleNumber = saleNumber;
        return this;
    }

    /**
     * The taxes in its lines, by rate.
     */
    public List<FolioTax> taxes() {
        return taxes;
    }

    /** Sets {@link #taxes()}. */
    public Sale taxes(List<FolioTax> taxes) {
        this.taxes = taxes;
        return this;
    }

    /**
     * Whether the server's bank was one for tests.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public Sale test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * The sum of its lines.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public Sale total(Money total) {
        this.total = total;
        return this;
    }

    /**
     * When it was made, or reversed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public Sale updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }
}
