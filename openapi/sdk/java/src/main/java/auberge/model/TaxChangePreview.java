// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The reservations that would get other taxes.
 */
public final class TaxChangePreview {
    @JsonProperty("count") private int count;

    @JsonProperty("difference") private Balance difference;

    @JsonProperty("reservations") private List<TaxChangeReservation> reservations;

    @JsonProperty("tax_difference") private Balance taxDifference;

    /**
     * Their number.
     */
    public int count() {
        return count;
    }

    /** Sets {@link #count()}. */
    public TaxChangePreview count(int count) {
        this.count = count;
        return this;
    }

    /**
     * The change in the sum of their charges.
     */
    public Balance difference() {
        return difference;
    }

    /** Sets {@link #difference()}. */
    public TaxChangePreview difference(Balance difference) {
        this.difference = difference;
        return this;
    }

    /**
     * The first 50 to arrive. Empty without the scope {@code reservations:read}.
     */
    public List<TaxChangeReservation> reservations() {
        return reservations;
    }

    /** Sets {@link #reservations()}. */
    public TaxChangePreview reservations(List<TaxChangeReservation> reservations) {
        this.reservations = reservations;
        return this;
    }

    /**
     * The change in the taxes that these charges contain.
     */
    public Balance taxDifference() {
        return taxDifference;
    }

    /** Sets {@link #taxDifference()}. */
    public TaxChangePreview taxDifference(Balance taxDifference) {
        this.taxDifference = taxDifference;
        return this;
    }
}
