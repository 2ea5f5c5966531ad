// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * The nights of a closure that are one booking.
 */
public final class ClosureReservationCreate {
    @JsonProperty("adults") private Integer adults;

    @JsonProperty("amount") private Long amount;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    /**
     * The number of adults.
     */
    public Integer adults() {
        return adults;
    }

    /** Sets {@link #adults()}. */
    public ClosureReservationCreate adults(int adults) {
        this.adults = adults;
        return this;
    }

    /**
     * The price of all nights, in minor units.
     */
    public Long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public ClosureReservationCreate amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The first night.
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ClosureReservationCreate from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last night, included.
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public ClosureReservationCreate to(LocalDate to) {
        this.to = to;
        return this;
    }
}
