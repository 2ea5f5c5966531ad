// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A reservation that staff makes for a guest.
 */
public final class DeskReservationCreate {
    @JsonProperty("agreed_price") private Money agreedPrice;

    @JsonProperty("day_use") private Boolean dayUse;

    @JsonProperty("extras") private List<ExtraChoice> extras;

    @JsonProperty("guest") private DeskGuest guest;

    @JsonProperty("offer") private String offer;

    @JsonProperty("override_reason") private String overrideReason;

    @JsonProperty("payment") private DeskPaymentPlace payment;

    @JsonProperty("reference") private String reference;

    @JsonProperty("requests") private String requests;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("stays") private List<StayCreate> stays;

    /**
     * The price of the rooms with all taxes, in place of that of the offer. Extras are added to it.
     */
    public Money agreedPrice() {
        return agreedPrice;
    }

    /** Sets {@link #agreedPrice()}. */
    public DeskReservationCreate agreedPrice(Money agreedPrice) {
        this.agreedPrice = agreedPrice;
        return this;
    }

    /**
     * Whether the guests leave on the day of their arrival. The offer is for that night, and {@code payment} is
     * {@code at_hotel}. The price is an incidental on the folio. The rooms are taken until the guests are checked out, and
     * reports count no night.
     */
    public Boolean dayUse() {
        return dayUse;
    }

    /** Sets {@link #dayUse()}. */
    public DeskReservationCreate dayUse(boolean dayUse) {
        this.dayUse = dayUse;
        return this;
    }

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
     * Why restrictions and closed nights do not apply. Such offers are listed with {@code override_restrictions}.
     */
    public String overrideReason() {
        return overrideReason;
    }

    /** Sets {@link #overrideReason()}. */
    public DeskReservationCreate overrideReason(String overrideReason) {
        this.overrideReason = overrideReason;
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
     * The numbered room for the first stay of its type, or else for the first stay. If it is not free, nothing is
     * booked: 409 {@code room-taken}. A reservation that is held gets it when it is paid, if it is still free.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public DeskReservationCreate roomId(String roomId) {
        this.roomId = roomId;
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
