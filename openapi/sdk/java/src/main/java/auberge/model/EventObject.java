// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * The object of an event. Its members are those of the resource in the API, as far as the event has them: it
 * contains no personal data of guests. Which members are present depends on {@code object}.
 */
public final class EventObject {
    @JsonProperty("active") private Boolean active;

    @JsonProperty("amount") private Money amount;

    @JsonProperty("balance") private Balance balance;

    @JsonProperty("bank_reference") private String bankReference;

    @JsonProperty("cancels_id") private String cancelsId;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("condition") private String condition;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("credit") private Money credit;

    @JsonProperty("credit_note_id") private String creditNoteId;

    @JsonProperty("currency") private String currency;

    @JsonProperty("cut_off") private LocalDate cutOff;

    @JsonProperty("date") private LocalDate date;

    @JsonProperty("due_on") private LocalDate dueOn;

    @JsonProperty("entry_count") private Long entryCount;

    @JsonProperty("entry_number") private Long entryNumber;

    @JsonProperty("failure_code") private String failureCode;

    @JsonProperty("folio_lines") private List<Integer> folioLines;

    @JsonProperty("guests") private Integer guests;

    @JsonProperty("hash") private String hash;

    @JsonProperty("hold_expires_at") private Instant holdExpiresAt;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("invoice_id") private String invoiceId;

    @JsonProperty("invoice_ids") private List<String> invoiceIds;

    @JsonProperty("issued_on") private LocalDate issuedOn;

    @JsonProperty("kind") private String kind;

    @JsonProperty("lines") private List<EventFolioLine> lines;

    @JsonProperty("merged_into_id") private String mergedIntoId;

    @JsonProperty("method") private String method;

    @JsonProperty("missing_since") private Instant missingSince;

    @JsonProperty("nights") private List<EventNight> nights;

    @JsonProperty("number") private String number;

    @JsonProperty("object") private String object;

    @JsonProperty("open") private Money open;

    @JsonProperty("outages") private List<EventOutage> outages;

    @JsonProperty("paid") private Money paid;

    @JsonProperty("payment_id") private String paymentId;

    @JsonProperty("payment_requested") private Money paymentRequested;

    @JsonProperty("rate_plan_id") private String ratePlanId;

    @JsonProperty("reference") private String reference;

    @JsonProperty("refunded") private Money refunded;

    @JsonProperty("reservation_id") private String reservationId;

    @JsonProperty("room_id") private String roomId;

    @JsonProperty("room_number") private String roomNumber;

    @JsonProperty("room_type_id") private String roomTypeId;

    @JsonProperty("room_type_ids") private List<String> roomTypeIds;

    @JsonProperty("rooms") private Integer rooms;

    @JsonProperty("sale_number") private Integer saleNumber;

    @JsonProperty("status") private String status;

    @JsonProperty("stays") private List<EventStay> stays;

    @JsonProperty("total") private Money total;

    @JsonProperty("updated_at") private Instant updatedAt;

    @JsonProperty("version") private Long version;

    /**
     * Whether a hotel can be booked, or a company can get new reservations.
     */
    public Boolean active() {
        return active;
    }

    /** Sets {@link #active()}. */
    public EventObject active(boolean active) {
        this.active = active;
        return this;
    }

    /**
     * The amount of a payment, a refund or a sale.
     */
    public Money amount() {
        return amount;
    }

    /** Sets {@link #amount()}. */
    public EventObject amount(Money amount) {
        this.amount = amount;
        return this;
    }

    /**
     * The balance of a reservation or a folio.
     */
    public Balance balance() {
        return balance;
    }

    /** Sets {@link #balance()}. */
    public EventObject balance(Balance balance) {
        this.balance = balance;
        return this;
    }

    /**
     * The bank's id of a payment by card.
     */
    public String bankReference() {
        return bankReference;
    }

    /** Sets {@link #bankReference()}. */
    public EventObject bankReference(String bankReference) {
        this.bankReference = bankReference;
        return this;
    }

    /**
     * Of a credit note: the invoice that it cancels.
     */
    public String cancelsId() {
        return cancelsId;
    }

    /** Sets {@link #cancelsId()}. */
    public EventObject cancelsId(String cancelsId) {
        this.cancelsId = cancelsId;
        return this;
    }

    /**
     * The check-in date of a reservation or a stay, or the first of a block.
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public EventObject checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The check-out date of a reservation or a stay, or the last of a block.
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public EventObject checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The company of an invoice or of a {@code company_payment}.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public EventObject companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The condition of a room, as it was last set: {@code dirty}, {@code clean} or {@code inspected}.
     */
    public String condition() {
        return condition;
    }

    /** Sets {@link #condition()}. */
    public EventObject condition(String condition) {
        this.condition = condition;
        return this;
    }

    /**
     * When the resource was created.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public EventObject createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The part of a {@code company_payment} that settles no invoice.
     */
    public Money credit() {
        return credit;
    }

    /** Sets {@link #credit()}. */
    public EventObject credit(Money credit) {
        this.credit = credit;
        return this;
    }

    /**
     * Of an invoice: the credit note that has cancelled it.
     */
    public String creditNoteId() {
        return creditNoteId;
    }

    /** Sets {@link #creditNoteId()}. */
    public EventObject creditNoteId(String creditNoteId) {
        this.creditNoteId = creditNoteId;
        return this;
    }

    /**
     * The currency of the prices of {@code rates}.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public EventObject currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * The last day on which a block keeps its rooms.
     */
    public LocalDate cutOff() {
        return cutOff;
    }

    /** Sets {@link #cutOff()}. */
    public EventObject cutOff(LocalDate cutOff) {
        this.cutOff = cutOff;
        return this;
    }

    /**
     * The date of a {@code business_day}.
     */
    public LocalDate date() {
        return date;
    }

    /** Sets {@link #date()}. */
    public EventObject date(LocalDate date) {
        this.date = date;
        return this;
    }

    /**
     * The date by which an invoice is to be paid.
     */
    public LocalDate dueOn() {
        return dueOn;
    }

    /** Sets {@link #dueOn()}. */
    public EventObject dueOn(LocalDate dueOn) {
        this.dueOn = dueOn;
        return this;
    }

    /**
     * The number of its entries in the journal.
     */
    public Long entryCount() {
        return entryCount;
    }

    /** Sets {@link #entryCount()}. */
    public EventObject entryCount(long entryCount) {
        this.entryCount = entryCount;
        return this;
    }

    /**
     * The number of a {@code company_payment} in the company's account.
     */
    public Long entryNumber() {
        return entryNumber;
    }

    /** Sets {@link #entryNumber()}. */
    public EventObject entryNumber(long entryNumber) {
        this.entryNumber = entryNumber;
        return this;
    }

    /**
     * Why a payment failed: the {@code code} of its {@code failure}.
     */
    public String failureCode() {
        return failureCode;
    }

    /** Sets {@link #failureCode()}. */
    public EventObject failureCode(String failureCode) {
        this.failureCode = failureCode;
        return this;
    }

    /**
     * The numbers of an invoice's charges on the folio.
     */
    public List<Integer> folioLines() {
        return folioLines;
    }

    /** Sets {@link #folioLines()}. */
    public EventObject folioLines(List<Integer> folioLines) {
        this.folioLines = folioLines;
        return this;
    }

    /**
     * The number of guests of a reservation.
     */
    public Integer guests() {
        return guests;
    }

    /** Sets {@link #guests()}. */
    public EventObject guests(int guests) {
        this.guests = guests;
        return this;
    }

    /**
     * SHA-256 of its entries, its statistics and the hash of the day before, in hexadecimal.
     */
    public String hash() {
        return hash;
    }

    /** Sets {@link #hash()}. */
    public EventObject hash(String hash) {
        this.hash = hash;
        return this;
    }

    /**
     * When the hold of a reservation ends; only while held.
     */
    public Instant holdExpiresAt() {
        return holdExpiresAt;
    }

    /** Sets {@link #holdExpiresAt()}. */
    public EventObject holdExpiresAt(Instant holdExpiresAt) {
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
    public EventObject hotelId(String hotelId) {
        this.hotelId = hotelId;
        return this;
    }

    /**
     * The id of the resource; absent for {@code folio}, {@code company_payment}, {@code sale}, {@code business_day}, {@code availability},
     * {@code rates} and {@code feed}.
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public EventObject id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The invoice that a payment was recorded for.
     */
    public String invoiceId() {
        return invoiceId;
    }

    /** Sets {@link #invoiceId()}. */
    public EventObject invoiceId(String invoiceId) {
        this.invoiceId = invoiceId;
        return this;
    }

    /**
     * The invoices that a {@code company_payment} settles.
     */
    public List<String> invoiceIds() {
        return invoiceIds;
    }

    /** Sets {@link #invoiceIds()}. */
    public EventObject invoiceIds(List<String> invoiceIds) {
        this.invoiceIds = invoiceIds;
        return this;
    }

    /**
     * The date of an invoice.
     */
    public LocalDate issuedOn() {
        return issuedOn;
    }

    /** Sets {@link #issuedOn()}. */
    public EventObject issuedOn(LocalDate issuedOn) {
        this.issuedOn = issuedOn;
        return this;
    }

    /**
     * Of an invoice: {@code invoice} or {@code credit_note}. Of a {@code company_payment}: {@code payment}, {@code reversal}, {@code
     * refund},
     * {@code refund_reversal}, {@code write_off}, {@code write_off_reversal}, {@code settlement} or {@code settlement_reversal}.
     */
    public String kind() {
        return kind;
    }

    /** Sets {@link #kind()}. */
    public EventObject kind(String kind) {
        this.kind = kind;
        return this;
    }

    /**
     * The new lines of a folio, in the currency of its {@code balance}.
     */
    public List<EventFolioLine> lines() {
        return lines;
    }

    /** Sets {@link #lines()}. */
    public EventObject lines(List<EventFolioLine> lines) {
        this.lines = lines;
        return this;
    }

    /**
     * Of a guest who was a duplicate: the guest who stays.
     */
    public String mergedIntoId() {
        return mergedIntoId;
    }

    /** Sets {@link #mergedIntoId()}. */
    public EventObject mergedIntoId(String mergedIntoId) {
        this.mergedIntoId = mergedIntoId;
        return this;
    }

    /**
     * How a payment is made.
     */
    public String method() {
        return method;
    }

    /** Sets {@link #method()}. */
    public EventObject method(String method) {
        this.method = method;
        return this;
    }

    /**
     * Of {@code feed}: events between this time and this event may be missing. If it is absent, any earlier event may be.
     */
    public Instant missingSince() {
        return missingSince;
    }

    /** Sets {@link #missingSince()}. */
    public EventObject missingSince(Instant missingSince) {
        this.missingSince = missingSince;
        return this;
    }

    /**
     * The nights of {@code availability} and {@code rates}.
     */
    public List<EventNight> nights() {
        return nights;
    }

    /** Sets {@link #nights()}. */
    public EventObject nights(List<EventNight> nights) {
        this.nights = nights;
        return this;
    }

    /**
     * The number of an invoice or a room.
     */
    public String number() {
        return number;
    }

    /** Sets {@link #number()}. */
    public EventObject number(String number) {
        this.number = number;
        return this;
    }

    /**
     * The kind of object: {@code reservation}, {@code stay}, {@code folio}, {@code invoice}, {@code payment}, {@code refund}, {@code
     * guest}, {@code room}, {@code block},
     * {@code availability}, {@code rates}, {@code hotel}, {@code user}, {@code company}, {@code company_payment}, {@code sale}, {@code
     * business_day},
     * {@code webhook_endpoint} or {@code feed}.
     */
    public String object() {
        return object;
    }

    /** Sets {@link #object()}. */
    public EventObject object(String object) {
        this.object = object;
        return this;
    }

    /**
     * The part of an invoice that is still to be paid.
     */
    public Money open() {
        return open;
    }

    /** Sets {@link #open()}. */
    public EventObject open(Money open) {
        this.open = open;
        return this;
    }

    /**
     * The periods in which a room is out of order.
     */
    public List<EventOutage> outages() {
        return outages;
    }

    /** Sets {@link #outages()}. */
    public EventObject outages(List<EventOutage> outages) {
        this.outages = outages;
        return this;
    }

    /**
     * The amount paid for a reservation, or for an invoice when it was issued.
     */
    public Money paid() {
        return paid;
    }

    /** Sets {@link #paid()}. */
    public EventObject paid(Money paid) {
        this.paid = paid;
        return this;
    }

    /**
     * The payment of a refund; of a reservation the open payment, or the one that succeeded.
     */
    public String paymentId() {
        return paymentId;
    }

    /** Sets {@link #paymentId()}. */
    public EventObject paymentId(String paymentId) {
        this.paymentId = paymentId;
        return this;
    }

    /**
     * The amount of a reservation that the guest was mailed a payment link for, while it is unpaid.
     */
    public Money paymentRequested() {
        return paymentRequested;
    }

    /** Sets {@link #paymentRequested()}. */
    public EventObject paymentRequested(Money paymentRequested) {
        this.paymentRequested = paymentRequested;
        return this;
    }

    /**
     * The rate plan of a reservation.
     */
    public String ratePlanId() {
        return ratePlanId;
    }

    /** Sets {@link #ratePlanId()}. */
    public EventObject ratePlanId(String ratePlanId) {
        this.ratePlanId = ratePlanId;
        return this;
    }

    /**
     * The owner's reference of a hotel, or the booker's of a reservation.
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public EventObject reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The refunded amount of a payment; absent if nothing was refunded.
     */
    public Money refunded() {
        return refunded;
    }

    /** Sets {@link #refunded()}. */
    public EventObject refunded(Money refunded) {
        this.refunded = refunded;
        return this;
    }

    /**
     * The reservation of a stay, folio, invoice, payment or refund.
     */
    public String reservationId() {
        return reservationId;
    }

    /** Sets {@link #reservationId()}. */
    public EventObject reservationId(String reservationId) {
        this.reservationId = reservationId;
        return this;
    }

    /**
     * Of a stay: the numbered room that its guests are in, or have just left.
     */
    public String roomId() {
        return roomId;
    }

    /** Sets {@link #roomId()}. */
    public EventObject roomId(String roomId) {
        this.roomId = roomId;
        return this;
    }

    /**
     * The number of that room.
     */
    public String roomNumber() {
        return roomNumber;
    }

    /** Sets {@link #roomNumber()}. */
    public EventObject roomNumber(String roomNumber) {
        this.roomNumber = roomNumber;
        return this;
    }

    /**
     * The room type.
     */
    public String roomTypeId() {
        return roomTypeId;
    }

    /** Sets {@link #roomTypeId()}. */
    public EventObject roomTypeId(String roomTypeId) {
        this.roomTypeId = roomTypeId;
        return this;
    }

    /**
     * The type of each room of a reservation; absent if all are of {@code room_type_id}.
     */
    public List<String> roomTypeIds() {
        return roomTypeIds;
    }

    /** Sets {@link #roomTypeIds()}. */
    public EventObject roomTypeIds(List<String> roomTypeIds) {
        this.roomTypeIds = roomTypeIds;
        return this;
    }

    /**
     * The number of rooms of a reservation.
     */
    public Integer rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public EventObject rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * The number of a {@code sale}.
     */
    public Integer saleNumber() {
        return saleNumber;
    }

    /** Sets {@link #saleNumber()}. */
    public EventObject saleNumber(int saleNumber) {
        this.saleNumber = saleNumber;
        return this;
    }

    /**
     * The status of a reservation, stay, block, payment or refund.
     */
    public String status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public EventObject status(String status) {
        this.status = status;
        return this;
    }

    /**
     * The rooms of a reservation.
     */
    public List<EventStay> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public EventObject stays(List<EventStay> stays) {
        this.stays = stays;
        return this;
    }

    /**
     * The total price of a reservation, or the total of an invoice.
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public EventObject total(Money total) {
        this.total = total;
        return this;
    }

    /**
     * When a reservation, an invoice or a room was last changed.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public EventObject updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }

    /**
     * The version of the resource, as in its {@code ETag}; for a stay, that of its reservation.
     */
    public Long version() {
        return version;
    }

    /** Sets {@link #version()}. */
    public EventObject version(long version) {
        this.version = version;
        return this;
    }
}
