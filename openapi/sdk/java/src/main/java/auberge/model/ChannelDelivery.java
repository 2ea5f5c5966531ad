// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * A portal's booking: either the members of its {@code Reservation}, or only {@code channel_message}.
 */
public final class ChannelDelivery {
    @JsonProperty("arrival_time") private String arrivalTime;

    @JsonProperty("balance") private Balance balance;

    @JsonProperty("block_id") private String blockId;

    @JsonProperty("booking_number") private String bookingNumber;

    @JsonProperty("cancellation") private CancellationTerms cancellation;

    @JsonProperty("cancelled_by") private CancelledBy cancelledBy;

    @JsonProperty("change") private StayChange change;

    @JsonProperty("channel_message") private ChannelMessage channelMessage;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("children") private List<Integer> children;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("company_total") private Money companyTotal;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("day_use") private Boolean dayUse;

    @JsonProperty("departed_on") private LocalDate departedOn;

    @JsonProperty("extras") private List<BookedExtra> extras;

    @JsonProperty("fee") private Money fee;

    @JsonProperty("fee_if_cancelled_now") private Money feeIfCancelledNow;

    @JsonProperty("guest") private ReservationGuest guest;

    @JsonProperty("guest_id") private String guestId;

    @JsonProperty("guests") private Integer guests;

    @JsonProperty("hold_expires_at") private Instant holdExpiresAt;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("invoice_address") private InvoiceAddress invoiceAddress;

    @JsonProperty("meal_plan") private MealPlan mealPlan;

    @JsonProperty("nightly") private List<Nightly> nightly;

    @JsonProperty("option_until") private LocalDate optionUntil;

    @JsonProperty("paid") private Money paid;

    @JsonProperty("payment") private ReservationPayment payment;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("payout_due") private Money payoutDue;

    @JsonProperty("promo_code") private String promoCode;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("rate_plan_name") private String ratePlanName;

    @JsonProperty("reference") private String reference;

    @JsonProperty("refund") private ReservationRefund refund;

    @JsonProperty("refund_if_cancelled_now") private Money refundIfCancelledNow;

    @JsonProperty("requests") private String requests;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("room_type_name") private String roomTypeName;

    @JsonProperty("rooms") private Integer rooms;

    @JsonProperty("source") private String source;

    @JsonProperty("status") private ReservationStatus status;

    @JsonProperty("stays") private List<ReservationStay> stays;

    @JsonProperty("taxes") private List<Tax> taxes;

    @JsonProperty("taxes_at_hotel") private List<TaxAtHotel> taxesAtHotel;

    @JsonProperty("test") private Boolean test;

    @JsonProperty("time_zone") private String timeZone;

    @JsonProperty("timeline") private List<TimelineEntry> timeline;

    @JsonProperty("total") private Money total;

    @JsonProperty("unexplained_refunds") private List<UnexplainedRefund> unexplainedRefunds;

    @JsonProperty("updated_at") private Instant updatedAt;

    @JsonProperty("warnings") private List<ReservationWarning> warnings;

    /**
     * When the guest plans to arrive, in the hotel's time. A time before noon is that of the next day.
     */
    public String arrivalTime() {
        return arrivalTime;
    }

    /** Sets {@link #arrivalTime()}. */
    public ChannelDelivery arrivalTime(String arrivalTime) {
        this.arrivalTime = arrivalTime;
        return this;
    }

    /**
     * The sum of the folio, with the taxes that are paid at the hotel; for a hold, its total. A refund counts from
     * when it is on its way.
     */
    public Balance balance() {
        return balance;
    }

    /** Sets {@link #balance()}. */
    public ChannelDelivery balance(Balance balance) {
        this.balance = balance;
        return this;
    }

    /**
     * The block that it is a pick-up of.
     */
    public String blockId() {
        return blockId;
    }

    /** Sets {@link #blockId()}. */
    public ChannelDelivery blockId(String blockId) {
        this.blockId = blockId;
        return this;
    }

    /**
     * The booking number that the guest has, short enough to be said over the phone.
     */
    public String bookingNumber() {
        return bookingNumber;
    }

    /** Sets {@link #bookingNumber()}. */
    public ChannelDelivery bookingNumber(String bookingNumber) {
        this.bookingNumber = bookingNumber;
        return this;
    }

    /**
     * The cancellation terms as quoted.
     */
    public CancellationTerms cancellation() {
        return cancellation;
    }

    /** Sets {@link #cancellation()}. */
    public ChannelDelivery cancellation(CancellationTerms cancellation) {
        this.cancellation = cancellation;
        return this;
    }

    /**
     * Who cancelled it: {@code guest}, {@code hotel} or {@code partner} (the OAuth client that made it).
     */
    public CancelledBy cancelledBy() {
        return cancelledBy;
    }

    /** Sets {@link #cancelledBy()}. */
    public ChannelDelivery cancelledBy(CancelledBy cancelledBy) {
        this.cancelledBy = cancelledBy;
        return this;
    }

    /**
     * The change of the stay that waits for its payment, else the latest one.
     */
    public StayChange change() {
        return change;
    }

    /** Sets {@link #change()}. */
    public ChannelDelivery change(StayChange change) {
        this.change = change;
        return this;
    }

    /**
     * Its message in the inbox, if that waits or has made no reservation.
     */
    public ChannelMessage channelMessage() {
        return channelMessage;
    }

    /** Sets {@link #channelMessage()}. */
    public ChannelDelivery channelMessage(ChannelMessage channelMessage) {
        this.channelMessage = channelMessage;
        return this;
    }

    /**
     * The check-in date.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public ChannelDelivery checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The check-out date.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public ChannelDelivery checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The age of each child. Omitted if there are none.
     */
    public List<Integer> children() {
        return children;
    }

    /** Sets {@link #children()}. */
    public ChannelDelivery children(List<Integer> children) {
        this.children = children;
        return this;
    }

    /**
     * The company that has booked, or whose rate it has.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public ChannelDelivery companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The part of the total that goes to the accounts of companies, and is no part of {@code balance}. Omitted if there is
     * none.
     */
    public Money companyTotal() {
        return companyTotal;
    }

    /** Sets {@link #companyTotal()}. */
    public ChannelDelivery companyTotal(Money companyTotal) {
        this.companyTotal = companyTotal;
        return this;
    }

    /**
     * When it was created.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public ChannelDelivery createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * Present and true if the guests leave on the day of their arrival. The price is then on the folio, and
     * {@code check_out} is the next day.
     */
    public Boolean dayUse() {
        return dayUse;
    }

    /** Sets {@link #dayUse()}. */
    public ChannelDelivery dayUse(boolean dayUse) {
        this.dayUse = dayUse;
        return this;
    }

    /**
     * The hotel's local date of check-out; only after check-out. Before the booked date it is an early departure,
     * which releases the nights that are left: {@code nightly}, the taxes and {@code total} are then those of the nights stayed.
     */
    public LocalDate departedOn() {
        return departedOn;
    }

    /** Sets {@link #departedOn()}. */
    public ChannelDelivery departedOn(LocalDate departedOn) {
        this.departedOn = departedOn;
        return this;
    }

    /**
     * The extras in the total. Omitted if there are none.
     */
    public List<BookedExtra> extras() {
        return extras;
    }

    /** Sets {@link #extras()}. */
    public ChannelDelivery extras(List<BookedExtra> extras) {
        this.extras = extras;
        return this;
    }

    /**
     * The fee of a cancellation, a no-show or an early departure.
     */
    public Money fee() {
        return fee;
    }

    /** Sets {@link #fee()}. */
    public ChannelDelivery fee(Money fee) {
        this.fee = fee;
        return this;
    }

    /**
     * The fee if the guest or partner cancelled it now. It can exceed {@code paid}: then the saved card is charged the
     * rest.
     */
    public Money feeIfCancelledNow() {
        return feeIfCancelledNow;
    }

    /** Sets {@link #feeIfCancelledNow()}. */
    public ChannelDelivery feeIfCancelledNow(Money feeIfCancelledNow) {
        this.feeIfCancelledNow = feeIfCancelledNow;
        return this;
    }

    /**
     * The guest of a reservation.
     */
    public ReservationGuest guest() {
        return guest;
    }

    /** Sets {@link #guest()}. */
    public ChannelDelivery guest(ReservationGuest guest) {
        this.guest = guest;
        return this;
    }

    /**
     * The guest's record at the hotel, once the reservation is confirmed. Only for its staff with
     * {@code reservations:read}.
     */
    public String guestId() {
        return guestId;
    }

    /** Sets {@link #guestId()}. */
    public ChannelDelivery guestId(String guestId) {
        this.guestId = guestId;
        return this;
    }

    /**
     * The number of guests, with the children.
     */
    public Integer guests() {
        return guests;
    }

    /** Sets {@link #guests()}. */
    public ChannelDelivery guests(int guests) {
        this.guests = guests;
        return this;
    }

    /**
     * When the hold ends; only while held.
     */
    public Instant holdExpiresAt() {
        return holdExpiresAt;
    }

    /** Sets {@link #holdExpiresAt()}. */
    public ChannelDelivery holdExpiresAt(Instant holdExpiresAt) {
        this.holdExpiresAt = holdExpiresAt;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public ChannelDelivery hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * Its id.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ChannelDelivery id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Who receives the invoice.
     */
    public InvoiceAddress invoiceAddress() {
        return invoiceAddress;
    }

    /** Sets {@link #invoiceAddress()}. */
    public ChannelDelivery invoiceAddress(InvoiceAddress invoiceAddress) {
        this.invoiceAddress = invoiceAddress;
        return this;
    }

    /**
     * The meals in the price, as they were offered. Absent if the hotel did not state them.
     */
    public MealPlan mealPlan() {
        return mealPlan;
    }

    /** Sets {@link #mealPlan()}. */
    public ChannelDelivery mealPlan(MealPlan mealPlan) {
        this.mealPlan = mealPlan;
        return this;
    }

    /**
     * The price of each night for all rooms, in minor units.
     */
    public List<Nightly> nightly() {
        return nightly;
    }

    /** Sets {@link #nightly()}. */
    public ChannelDelivery nightly(List<Nightly> nightly) {
        this.nightly = nightly;
        return this;
    }

    /**
     * The last day of an option, in the hotel's time zone. It stays when the option is accepted or has ended.
     */
    public LocalDate optionUntil() {
        return optionUntil;
    }

    /** Sets {@link #optionUntil()}. */
    public ChannelDelivery optionUntil(LocalDate optionUntil) {
        this.optionUntil = optionUntil;
        return this;
    }

    /**
     * All payments, less the refunds that were made or ordered.
     */
    public Money paid() {
        return paid;
    }

    /** Sets {@link #paid()}. */
    public ChannelDelivery paid(Money paid) {
        this.paid = paid;
        return this;
    }

    /**
     * When it is paid, and what a hold waits for.
     */
    public ReservationPayment payment() {
        return payment;
    }

    /** Sets {@link #payment()}. */
    public ChannelDelivery payment(ReservationPayment payment) {
        this.payment = payment;
        return this;
    }

    /**
     * The open payment, or the first that succeeded.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public ChannelDelivery paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * The credit that staff has to pay out, because it came from payments that the bank cannot refund. Only for
     * staff, and omitted if there is none.
     */
    public Money payoutDue() {
        return payoutDue;
    }

    /** Sets {@link #payoutDue()}. */
    public ChannelDelivery payoutDue(Money payoutDue) {
        this.payoutDue = payoutDue;
        return this;
    }

    /**
     * The promotion code whose discount the prices have.
     */
    public String promoCode() {
        return promoCode;
    }

    /** Sets {@link #promoCode()}. */
    public ChannelDelivery promoCode(String promoCode) {
        this.promoCode = promoCode;
        return this;
    }

    /**
     * The rate plan; for different rooms, of the first.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public ChannelDelivery ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }

    /**
     * The name of the rate plan at the time of booking.
     */
    public String ratePlanName() {
        return ratePlanName;
    }

    /** Sets {@link #ratePlanName()}. */
    public ChannelDelivery ratePlanName(String ratePlanName) {
        this.ratePlanName = ratePlanName;
        return this;
    }

    /**
     * The booker's own reference.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public ChannelDelivery reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The state of the refunds; absent if there are none. The refund of a no-show or an early departure is sent at
     * the end of the hotel's day, because until then these can be undone.
     */
    public ReservationRefund refund() {
        return refund;
    }

    /** Sets {@link #refund()}. */
    public ChannelDelivery refund(ReservationRefund refund) {
        this.refund = refund;
        return this;
    }

    /**
     * The refund if the guest or partner cancelled it now.
     */
    public Money refundIfCancelledNow() {
        return refundIfCancelledNow;
    }

    /** Sets {@link #refundIfCancelledNow()}. */
    public ChannelDelivery refundIfCancelledNow(Money refundIfCancelledNow) {
        this.refundIfCancelledNow = refundIfCancelledNow;
        return this;
    }

    /**
     * Special requests.
     */
    public String requests() {
        return requests;
    }

    /** Sets {@link #requests()}. */
    public ChannelDelivery requests(String requests) {
        this.requests = requests;
        return this;
    }

    /**
     * The room type; for different rooms, of the first. See {@code stays}.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public ChannelDelivery roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The name of the room type at the time of booking.
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public ChannelDelivery roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }

    /**
     * The number of rooms.
     */
    public Integer rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public ChannelDelivery rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * Where it was made: {@code website}, {@code front_desk}, {@code partner}, {@code import}, or the name of a channel.
     */
    public String source() {
        return source;
    }

    /** Sets {@link #source()}. */
    public ChannelDelivery source(String source) {
        this.source = source;
        return this;
    }

    /**
     * The status of a reservation in requests and responses.
     */
    public ReservationStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ChannelDelivery status(ReservationStatus status) {
        this.status = status;
        return this;
    }

    /**
     * One for each room, and for each that was cancelled alone.
     */
    public List<ReservationStay> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public ChannelDelivery stays(List<ReservationStay> stays) {
        this.stays = stays;
        return this;
    }

    /**
     * Mandatory taxes and fees, of the nights and the extras.
     */
    public List<Tax> taxes() {
        return taxes;
    }

    /** Sets {@link #taxes()}. */
    public ChannelDelivery taxes(List<Tax> taxes) {
        this.taxes = taxes;
        return this;
    }

    /**
     * The taxes that guests pay at the hotel. They are not part of the total. Omitted if there are none.
     */
    public List<TaxAtHotel> taxesAtHotel() {
        return taxesAtHotel;
    }

    /** Sets {@link #taxesAtHotel()}. */
    public ChannelDelivery taxesAtHotel(List<TaxAtHotel> taxesAtHotel) {
        this.taxesAtHotel = taxesAtHotel;
        return this;
    }

    /**
     * Whether it was made with a test bank, or at a demo hotel.
     */
    public Boolean test() {
        return test;
    }

    /** Sets {@link #test()}. */
    public ChannelDelivery test(boolean test) {
        this.test = test;
        return this;
    }

    /**
     * The hotel's time zone.
     */
    public String timeZone() {
        return timeZone;
    }

    /** Sets {@link #timeZone()}. */
    public ChannelDelivery timeZone(String timeZone) {
        this.timeZone = timeZone;
        return this;
    }

    /**
     * The history.
     */
    public List<TimelineEntry> timeline() {
        return timeline;
    }

    /** Sets {@link #timeline()}. */
    public ChannelDelivery timeline(List<TimelineEntry> timeline) {
        this.timeline = timeline;
        return this;
    }

    /**
     * The total price.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public ChannelDelivery total(Money total) {
        this.total = total;
        return this;
    }

    /**
     * The refunds in the bank's dashboard that exceeded the payer's credit, until staff calls {@code explainRefund}. Only
     * for staff, and omitted if there are none.
     */
    public List<UnexplainedRefund> unexplainedRefunds() {
        return unexplainedRefunds;
    }

    /** Sets {@link #unexplainedRefunds()}. */
    public ChannelDelivery unexplainedRefunds(List<UnexplainedRefund> unexplainedRefunds) {
        this.unexplainedRefunds = unexplainedRefunds;
        return this;
    }

    /**
     * When it was last changed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public ChannelDelivery updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }

    /**
     * Only in the response to a check-in, a check-out or a portal's delivery that staff should look into.
     */
    public List<ReservationWarning> warnings() {
        return warnings;
    }

    /** Sets {@link #warnings()}. */
    public ChannelDelivery warnings(List<ReservationWarning> warnings) {
        this.warnings = warnings;
        return this;
    }
}
