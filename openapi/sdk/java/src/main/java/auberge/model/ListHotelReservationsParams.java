// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Query parameters.
 */
public final class ListHotelReservationsParams {
    @JsonProperty("date_type") private BookingDateType dateType;

    @JsonProperty("from") private LocalDate from;

    @JsonProperty("to") private LocalDate to;

    @JsonProperty("status") private ReservationStatus status;

    @JsonProperty("source") private String source;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("block_id") private String blockId;

    @JsonProperty("updated_since") private Instant updatedSince;

    @JsonProperty("limit") private Integer limit;

    @JsonProperty("cursor") private String cursor;

    /**
     * The dates that {@code from} and {@code to} apply to: the arrival (the default), any night of the stay, or the day of the
     * booking
     */
    public BookingDateType dateType() {
        return dateType;
    }

    /** Sets {@link #dateType()}. */
    public ListHotelReservationsParams dateType(BookingDateType dateType) {
        this.dateType = dateType;
        return this;
    }

    /**
     * The first date
     */
    public LocalDate from() {
        return from;
    }

    /** Sets {@link #from()}. */
    public ListHotelReservationsParams from(LocalDate from) {
        this.from = from;
        return this;
    }

    /**
     * The last date, included
     */
    public LocalDate to() {
        return to;
    }

    /** Sets {@link #to()}. */
    public ListHotelReservationsParams to(LocalDate to) {
        this.to = to;
        return this;
    }

    /**
     * Only with this status
     */
    public ReservationStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ListHotelReservationsParams status(ReservationStatus status) {
        this.status = status;
        return this;
    }

    /**
     * Only from {@code website}, {@code front_desk}, {@code partner}, {@code channel} or {@code import}, or from the channel with this name
     */
    public String source() {
        return source;
    }

    /** Sets {@link #source()}. */
    public ListHotelReservationsParams source(String source) {
        this.source = source;
        return this;
    }

    /**
     * Only of this company
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public ListHotelReservationsParams companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * Only pick-ups of this block
     */
    public String blockId() {
        return blockId;
    }

    /** Sets {@link #blockId()}. */
    public ListHotelReservationsParams blockId(String blockId) {
        this.blockId = blockId;
        return this;
    }

    /**
     * Only if changed at or after this instant, in the order of the changes
     */
    public Instant updatedSince() {
        return updatedSince;
    }

    /** Sets {@link #updatedSince()}. */
    public ListHotelReservationsParams updatedSince(Instant updatedSince) {
        this.updatedSince = updatedSince;
        return this;
    }

    /**
     * The maximum number of items of the page.
     */
    public Integer limit() {
        return limit;
    }

    /** Sets {@link #limit()}. */
    public ListHotelReservationsParams limit(int limit) {
        this.limit = limit;
        return this;
    }

    /**
     * The {@code next_cursor} of the previous page. Valid for the same filters and order only.
     */
    public String cursor() {
        return cursor;
    }

    /** Sets {@link #cursor()}. */
    public ListHotelReservationsParams cursor(String cursor) {
        this.cursor = cursor;
        return this;
    }
}
