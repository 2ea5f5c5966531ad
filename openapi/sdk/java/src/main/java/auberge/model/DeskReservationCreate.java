// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A reservation that staff makes for a guest.
 */
public final class DeskReservationCreate {
    @JsonProperty("extras") private List<ExtraChoice> extras;

    @JsonProperty("guest") private DeskGuest guest;

    @JsonProperty("offer") private String offer;

    @JsonProperty("payment") private DeskPaymentPlace payment;

    @JsonProperty("reference") private String reference;

    @JsonProperty("requests") private String requests;

    @JsonProperty("stays") private List<StayCreate> stays;

    /**
     * Extras to book, in place of those in the offer. They are added to its total at the hotel's current prices.
     */
    public List<ExtraChoice> extras() {
        return extras;
    }

    /** Sets {@link #extras()}. */
    public DeskReservationCreate extras(List<ExtraChoice> extras) {
        this.extras = extras;
        return this;
    }

    /**
     * A guest for whom staff books.
     */
    public DeskGuest guest() {
        return guest;
    }

    /** Sets {@link #guest()}. */
    public DeskReservationCreate guest(DeskGuest guest) {
        this.guest = guest;
        return this;
    }

    /**
     * The sealed offer. Required without {@code stays}.
     */
    public String offer() {
        return offer;
    }

    /** Sets {@link #offer()}. */
    public DeskReservationCreate offer(String offer) {
        this.offer = offer;
        return this;
    }

    /**
     * How the guest pays.
     */
    public DeskPaymentPlace payment() {
        return payment;
    }

    /** Sets {@link #payment()}. */
    public DeskReservationCreate payment(DeskPaymentPlace payment) {
        this.payment = payment;
        return this;
    }

    /**
     * The hotel's own reference.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public DeskReservationCreate reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * Special requests of the guest.
     */
    public String requests() {
        return requests;
    }

    /** Sets {@link #requests()}. */
    public DeskReservationCreate requests(String requests) {
        this.requests = requests;
        return this;
    }

    /**
     * In place of {@code offer}: several offers of one hotel, whose dates leave no night out. All are held, or none.
     */
    public List<StayCreate> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public DeskReservationCreate stays(List<StayCreate> stays) {
        this.stays = stays;
        return this;
    }
}
