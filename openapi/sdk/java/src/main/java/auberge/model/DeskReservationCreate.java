// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A reservation that staff makes for a guest.
 */
public final class DeskReservationCreate {
    @JsonProperty("agreed_price") private Money agreedPrice;

    @JsonProperty("cancellation_policy") private String cancellationPolicy;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("day_use") private Boolean dayUse;

    @JsonProperty("deposit_due_on") private LocalDate depositDueOn;

    @JsonProperty("enquiry_id") private String enquiryId;

    @JsonProperty("extras") private List<ExtraChoice> extras;

    @JsonProperty("guest") private DeskGuest guest;

    @JsonProperty("guest_id") private String guestId;

    @JsonProperty("lost_reservation_id") private String lostReservationId;

    @JsonProperty("offer") private String offer;

    @JsonProperty("option_until") private LocalDate optionUntil;

    @JsonProperty("override_reason") private String overrideReason;

    @JsonProperty("payment_mode") private PaymentMode paymentMode;

    @JsonProperty("payment_terms_name") private String paymentTermsName;

    @JsonProperty("portal") private ReservationPortalCreate portal;

    @JsonProperty("reference") private String reference;

    @JsonProperty("requests") private String requests;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("stays") private List<StayCreate> stays;

    /**
     * The price of the rooms with all taxes, in place of that of the offer. Extras are added to it. It needs
     * {@code refunds:write}.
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
     * The name of one of the hotel's {@code cancellation_policies}, in place of the rate plan's.
     */
    public String cancellationPolicy() {
        return cancellationPolicy;
    }

    /** Sets {@link #cancellationPolicy()}. */
    public DeskReservationCreate cancellationPolicy(String cancellationPolicy) {
        this.cancellationPolicy = cancellationPolicy;
        return this;
    }

    /**
     * The company that it is for; by default that of the offer. If the company pays the room, the reservation is
     * confirmed without a payment or a deposit.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public DeskReservationCreate companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * Whether the guests leave on the day of their arrival. The offer is for that night, and {@code payment_mode} is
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
     * The last day to pay the deposit, from today to the check-in date. By default after the hotel's
     * {@code transfer_days}.
     */
    public LocalDate depositDueOn() {
        return depositDueOn;
    }

    /** Sets {@link #depositDueOn()}. */
    public DeskReservationCreate depositDueOn(LocalDate depositDueOn) {
        this.depositDueOn = depositDueOn;
        return this;
    }

    /**
     * The enquiry that it answers, usually with {@code option_until}. The enquiry is deleted; 404 if it is gone already.
     */
    public String enquiryId() {
        return enquiryId;
    }

    /** Sets {@link #enquiryId()}. */
    public DeskReservationCreate enquiryId(String enquiryId) {
        this.enquiryId = enquiryId;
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
     * The record of a returning guest. By default the one with the email address, else with the name and the phone
     * number, else a new one.
     */
    public String guestId() {
        return guestId;
    }

    /** Sets {@link #guestId()}. */
    public DeskReservationCreate guestId(String guestId) {
        this.guestId = guestId;
        return this;
    }

    /**
     * The {@code reservation_id} of a {@code booking_lost} finding with {@code held_rooms}. The new reservation gets these rooms, and
     * shortly afterwards the payments, which ends the finding. List its offers with {@code include_sold_out}. If it costs
     * less than was paid, the payment stays a finding.
     */
    public String lostReservationId() {
        return lostReservationId;
    }

    /** Sets {@link #lostReservationId()}. */
    public DeskReservationCreate lostReservationId(String lostReservationId) {
        this.lostReservationId = lostReservationId;
        return this;
    }

    /**
     * A sealed offer, from `GET /v1/hotels/{hotel_id}/offers{@code  without }reservation_id{@code . Required without }stays`.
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
     * Makes it an option: the rooms are held until the end of this day, from today to the check-in date. The guest
     * is mailed an offer, and accepts it as {@code payment_mode} says. A reservation for 0 is confirmed all the same.
     */
    public LocalDate optionUntil() {
        return optionUntil;
    }

    /** Sets {@link #optionUntil()}. */
    public DeskReservationCreate optionUntil(LocalDate optionUntil) {
        this.optionUntil = optionUntil;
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
     * How the guest pays. By default {@code deposit}, and for an option {@code card}. {@code deposit}: confirmed at once, and the
     * amount that the terms ask for in advance is due by a date, by transfer if the hotel has an IBAN. {@code link}: the
     * same, with a payment link by mail. {@code at_hotel}: confirmed at once, with nothing due before the arrival. {@code card}:
     * held until it is paid.
     */
    public PaymentMode paymentMode() {
        return paymentMode;
    }

    /** Sets {@link #paymentMode()}. */
    public DeskReservationCreate paymentMode(PaymentMode paymentMode) {
        this.paymentMode = paymentMode;
        return this;
    }

    /**
     * The name of one of the hotel's {@code payment_terms}, in place of the rate plan's. Not with {@code at_hotel}.
     */
    public String paymentTermsName() {
        return paymentTermsName;
    }

    /** Sets {@link #paymentTermsName()}. */
    public DeskReservationCreate paymentTermsName(String paymentTermsName) {
        this.paymentTermsName = paymentTermsName;
        return this;
    }

    /**
     * The portal that has sold the stay, whose price is the {@code agreed_price}. The reservation then has no compulsory
     * charges and no deposit, and the guest gets no confirmation. Not with {@code card}, {@code link}, an option, a day use or a
     * block. It can overbook the hotel: list its offers with {@code include_sold_out}.
     */
    public ReservationPortalCreate portal() {
        return portal;
    }

    /** Sets {@link #portal()}. */
    public DeskReservationCreate portal(ReservationPortalCreate portal) {
        this.portal = portal;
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
     * In place of {@code offer}: several offers of one hotel, whose dates leave no night out. All are booked, or none.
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
