// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The folio of a reservation, with its new lines.
 */
public final class EventFolio {
    @JsonProperty("balance") private Balance balance;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("lines") private List<EventFolioLine> lines;

    @JsonProperty("object") private String object;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("test") private boolean test;

    /**
     * The sum of all lines that no company pays.
     */
    public Balance balance() {
        return balance;
    }

    /** Sets {@link #balance()}. */
    public EventFolio balance(Balance balance) {
        this.balance = balance;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public EventFolio hotelId(String hotelId) {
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
    public EventFolio id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The new lines, in the currency of {@code balance}.
     */
    public List<EventFolioLine> lines() {
        return lines;
    }

    /** Sets {@link #lines()}. */
    public EventFolio lines(List<EventFolioLine> lines) {
        this.lines = lines;
        return this;
    }

    /**
     * The kind of object.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventFolio object(String object) {
        this.object = object;
        return this;
    }

    /**
     * The reservation.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public EventFolio reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * Whether it is a test: as the event's {@code test}.
     */
    public boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public EventFolio test(boolean test) {
        this.test = test;
        return this;
    }
}
