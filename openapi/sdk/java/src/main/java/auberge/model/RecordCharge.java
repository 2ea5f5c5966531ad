// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A charge in an export.
 */
public final class RecordCharge {
    @JsonProperty("amount") private long amount;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("description") private String description;

    @JsonProperty("kind") private RecordChargeKind kind;

    @JsonProperty("quantity") private int quantity;

    @JsonProperty("reason") private String reason;

    @JsonProperty("reference") private String reference;

    @JsonProperty("taxes") private List<RecordTax> taxes;

    /**
     * With its taxes.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public RecordCharge amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The business date.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public RecordCharge date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The name of an item or an extra; otherwise a text in English.
     */
    public String description() {
        return description;
    }

    /** Sets {@link #description()}. */
    public RecordCharge description(String description) {
        this.description = description;
        return this;
    }

    /**
     * Its subject.
     */
    public RecordChargeKind kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public RecordCharge kind(RecordChargeKind kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The number of items.
     */
    public int quantity() {
        return quantity;
    }

    /** Sets {@link #quantity()}. */
    public RecordCharge quantity(int quantity) {
        this.quantity = quantity;
        return this;
    }

    /**
     * Why staff has posted a discount, a waiver or a write-off.
     */
    public String reason() {
        return reason;
    }

    /** Sets {@link #reason()}. */
    public RecordCharge reason(String reason) {
        this.reason = reason;
        return this;
    }

    /**
     * The {@code reference} with which it was posted.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public RecordCharge reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The taxes in {@code amount}.
     */
    public List<RecordTax> taxes() {
        return taxes;
    }

    /** Sets {@link #taxes()}. */
    public RecordCharge taxes(List<RecordTax> taxes) {
        this.taxes = taxes;
        return this;
    }
}
