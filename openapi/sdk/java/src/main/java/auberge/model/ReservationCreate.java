// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A reservation to create.
 */
public final class ReservationCreate {
    @JsonProperty("arrival_time") private String arrivalTime;

    @JsonProperty("extras") private List<ExtraChoice> extras;

    @JsonProperty("guest") private Guest guest;

    @JsonProperty("invoice_address") private InvoiceAddress invoiceAddress;

    @JsonProperty("offer") private String offer;

    @JsonProperty("reference") private String reference;

    @JsonProperty("requests") private String requests;

    @JsonProperty("return_url") private String returnUrl;

    @JsonProperty("stays") private List<StayCreate> stays;

    /**
     * When the guest plans to arrive, in the hotel's time: {@code 22:30}. A time before noon is that of the next day.
     */
    public String arrivalTime() {
        return arrivalTime;
    }

    /** Sets {@link #arrivalTime()}. */
    public ReservationCreate arrivalTime(String arrivalTime) {
        this.arrivalTime = arrivalTime;
        return this;
    }

    /**
     * Extras to book, in place of those in the offer. They are added to its total at the hotel's current prices.
     */
    public List<ExtraChoice> extras() {
        return extras;
    }

    /** Sets {@link #extras()}. */
    public ReservationCreate extras(List<ExtraChoice> extras) {
        this.extras = extras;
        return this;
    }

    /**
     * The guest of a new reservation.
     */
    public Guest guest() {
        return guest;
    }

    /** Sets {@link #guest()}. */
    public ReservationCreate guest(Guest guest) {
        this.guest = guest;
        return this;
    }

    /**
     * Who receives the invoice.
     */
    public InvoiceAddress invoiceAddress() {
        return invoiceAddress;
    }

    /** Sets {@link #invoiceAddress()}. */
    public ReservationCreate invoiceAddress(InvoiceAddress invoiceAddress) {
        this.invoiceAddress = invoiceAddress;
        return this;
    }

    /**
     * A sealed offer, from `GET /v1/hotels/{hotel_id}/offers{@code  without }reservation_id{@code . Required without }stays`.
     */
    public String offer() {
        return offer;
    }

    /** Sets {@link #offer()}. */
    public ReservationCreate offer(String offer) {
        this.offer = offer;
        return this;
    }

    /**
     * Your own reference.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public ReservationCreate reference(String reference) {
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
    public ReservationCreate requests(String requests) {
        this.requests = requests;
        return this;
    }

    /**
     * Your page to which the guest returns from the payment page at {@code payment.url}.
     */
    public String returnUrl() {
        return returnUrl;
    }

    /** Sets {@link #returnUrl()}. */
    public ReservationCreate returnUrl(String returnUrl) {
        this.returnUrl = returnUrl;
        return this;
    }

    /**
     * In place of {@code offer}: several offers of one hotel, whose dates leave no night out. All are booked, or none.
     */
    public List<StayCreate> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public ReservationCreate stays(List<StayCreate> stays) {
        this.stays = stays;
        return this;
    }
}
