// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;

/**
 * A sale without a booking.
 */
public final class EventSale {
    @JsonProperty("amount") private long amount;

    @JsonProperty("currency") private String currency;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("object") private String object;

    @JsonProperty("payment_method") private String paymentMethod;

    @JsonProperty("sale_number") private int saleNumber;

    @JsonProperty("test") private boolean test;

    /**
     * The amount paid, in minor units.
     */
    public long amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public EventSale amount(long amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The currency of {@code amount}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public EventSale currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The business date of the sale, or of its reversal.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public EventSale date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventSale hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * Unique among all objects of this server, and the same in each event of the object.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public EventSale id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventSale object(String object) {
        this.object = object;
        return this;
    }

    /**
     * How it was paid.
     */
    public String paymentMethod() {
        return paymentMethod;
    }

    /** Sets {@link #paymentMethod()}. */
    public EventSale paymentMethod(String paymentMethod) {
        this.paymentMethod = paymentMethod;
        return this;
    }

    /**
     * Its number.
     */
    public int saleNumber() {
        return saleNumber;
    }

    /** Sets {@link #saleNumber()}. */
    public EventSale saleNumber(int saleNumber) {
        this.saleNumber = saleNumber;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventSale test(boolean test) {
        this.test = test;
        return this;
    }
}
