// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * A reservation in an export.
 */
public final class ExportedReservation {
    @JsonProperty("arrival_time") private String arrivalTime;

    @JsonProperty("booking_number") private String bookingNumber;

    @JsonProperty("cancelled_stays") private List<ExportedStay> cancelledStays;

    @JsonProperty("check_in") private LocalDate checkIn;

    @JsonProperty("check_out") private LocalDate checkOut;

    @JsonProperty("children") private List<Integer> children;

    @JsonProperty("country") private String country;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("former_emails") private List<String> formerEmails;

    @JsonProperty("guest") private ReservationGuest guest;

    @JsonProperty("guests") private int guests;

    @JsonProperty("hotel_name") private String hotelName;

    @JsonProperty("id") private String id;

    @JsonProperty("invoice_address") private InvoiceAddress invoiceAddress;

    @JsonProperty("invoice_buyers") private List<Buyer> invoiceBuyers;

    @JsonProperty("invoice_numbers") private List<String> invoiceNumbers;

    @JsonProperty("note_texts") private List<String> noteTexts;

    @JsonProperty("other_texts") private List<String> otherTexts;

    @JsonProperty("reference") private String reference;

    @JsonProperty("registrations") private List<RegistrationForm> registrations;

    @JsonProperty("requests") private String requests;

    @JsonProperty("room_type_name") private String roomTypeName;

    @JsonProperty("rooms") private int rooms;

    @JsonProperty("saved_card") private String savedCard;

    @JsonProperty("status") private String status;

    @JsonProperty("stays") private List<ExportedStay> stays;

    @JsonProperty("total") private Money total;

    /**
     * The planned time of arrival
     */
    public String arrivalTime() {
        return arrivalTime;
    }

    /** Sets {@link #arrivalTime()}. */
    public ExportedReservation arrivalTime(String arrivalTime) {
        this.arrivalTime = arrivalTime;
        return this;
    }

    /**
     * The booking number
     */
    public String bookingNumber() {
        return bookingNumber;
    }

    /** Sets {@link #bookingNumber()}. */
    public ExportedReservation bookingNumber(String bookingNumber) {
        this.bookingNumber = bookingNumber;
        return this;
    }

    /**
     * The rooms that were cancelled alone
     */
    public List<ExportedStay> cancelledStays() {
        return cancelledStays;
    }

    /** Sets {@link #cancelledStays()}. */
    public ExportedReservation cancelledStays(List<ExportedStay> cancelledStays) {
        this.cancelledStays = cancelledStays;
        return this;
    }

    /**
     * The date of arrival
     */
    public LocalDate checkIn() {
        return checkIn;
    }

    /** Sets {@link #checkIn()}. */
    public ExportedReservation checkIn(LocalDate checkIn) {
        this.checkIn = checkIn;
        return this;
    }

    /**
     * The date of departure
     */
    public LocalDate checkOut() {
        return checkOut;
    }

    /** Sets {@link #checkOut()}. */
    public ExportedReservation checkOut(LocalDate checkOut) {
        this.checkOut = checkOut;
        return this;
    }

    /**
     * The ages of the children
     */
    public List<Integer> children() {
        return children;
    }

    /** Sets {@link #children()}. */
    public ExportedReservation children(List<Integer> children) {
        this.children = children;
        return this;
    }

    /**
     * The country of residence
     */
    public String country() {
        return country;
    }

    /** Sets {@link #country()}. */
    public ExportedReservation country(String country) {
        this.country = country;
        return this;
    }

    /**
     * When it was made
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public ExportedReservation createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The guest's earlier addresses
     */
    public List<String> formerEmails() {
        return formerEmails;
    }

    /** Sets {@link #formerEmails()}. */
    public ExportedReservation formerEmails(List<String> formerEmails) {
        this.formerEmails = formerEmails;
        return this;
    }

    /**
     * The guest of a reservation.
     */
    public ReservationGuest guest() {
        return guest;
    }

    /** Sets {@link #guest()}. */
    public ExportedReservation guest(ReservationGuest guest) {
        this.guest = guest;
        return this;
    }

    /**
     * The number of people, with the children
     */
    public int guests() {
        return guests;
    }

    /** Sets {@link #guests()}. */
    public ExportedReservation guests(int guests) {
        this.guests = guests;
        return this;
    }

    /**
     * The hotel's name
     */
    public String hotelName() {
        return hotelName;
    }

    /** Sets {@link #hotelName()}. */
    public ExportedReservation hotelName(String hotelName) {
        this.hotelName = hotelName;
        return this;
    }

    /**
     * {@code rsv_…}
     */
    public String id() {
        return id;
    }

    /** Sets {@link #id()}. */
    public ExportedReservation id(String id) {
        this.id = id;
        return this;
    }

    /**
     * The buyer on receipts
     */
    public InvoiceAddress invoiceAddress() {
        return invoiceAddress;
    }

    /** Sets {@link #invoiceAddress()}. */
    public ExportedReservation invoiceAddress(InvoiceAddress invoiceAddress) {
        this.invoiceAddress = invoiceAddress;
        return this;
    }

    /**
     * The buyers on its invoices
     */
    public List<Buyer> invoiceBuyers() {
        return invoiceBuyers;
    }

    /** Sets {@link #invoiceBuyers()}. */
    public ExportedReservation invoiceBuyers(List<Buyer> invoiceBuyers) {
        this.invoiceBuyers = invoiceBuyers;
        return this;
    }

    /**
     * The numbers of its invoices
     */
    public List<String> invoiceNumbers() {
        return invoiceNumbers;
    }

    /** Sets {@link #invoiceNumbers()}. */
    public ExportedReservation invoiceNumbers(List<String> invoiceNumbers) {
        this.invoiceNumbers = invoiceNumbers;
        return this;
    }

    /**
     * Notes of the hotel's staff
     */
    public List<String> noteTexts() {
        return noteTexts;
    }

    /** Sets {@link #noteTexts()}. */
    public ExportedReservation noteTexts(List<String> noteTexts) {
        this.noteTexts = noteTexts;
        return this;
    }

    /**
     * All its other personal texts, such as the descriptions of charges
     */
    public List<String> otherTexts() {
        return otherTexts;
    }

    /** Sets {@link #otherTexts()}. */
    public ExportedReservation otherTexts(List<String> otherTexts) {
        this.otherTexts = otherTexts;
        return this;
    }

    /**
     * The booker's own reference
     */
    public String reference() {
        return reference;
    }

    /** Sets {@link #reference()}. */
    public ExportedReservation reference(String reference) {
        this.reference = reference;
        return this;
    }

    /**
     * The guest's entries in the guest register, without companions. A user's own export has the numbers of
     * documents masked
     */
    public List<RegistrationForm> registrations() {
        return registrations;
    }

    /** Sets {@link #registrations()}. */
    public ExportedReservation registrations(List<RegistrationForm> registrations) {
        this.registrations = registrations;
        return this;
    }

    /**
     * Special requests
     */
    public String requests() {
        return requests;
    }

    /** Sets {@link #requests()}. */
    public ExportedReservation requests(String requests) {
        this.requests = requests;
        return this;
    }

    /**
     * The names of the room types
     */
    public String roomTypeName() {
        return roomTypeName;
    }

    /** Sets {@link #roomTypeName()}. */
    public ExportedReservation roomTypeName(String roomTypeName) {
        this.roomTypeName = roomTypeName;
        return this;
    }

    /**
     * The number of rooms
     */
    public int rooms() {
        return rooms;
    }

    /** Sets {@link #rooms()}. */
    public ExportedReservation rooms(int rooms) {
        this.rooms = rooms;
        return this;
    }

    /**
     * The masked card that the bank has saved for later charges
     */
    public String savedCard() {
        return savedCard;
    }

    /** Sets {@link #savedCard()}. */
    public ExportedReservation savedCard(String savedCard) {
        this.savedCard = savedCard;
        return this;
    }

    /**
     * As that of a reservation
     */
    public String status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ExportedReservation status(String status) {
        this.status = status;
        return this;
    }

    /**
     * Its rooms
     */
    public List<ExportedStay> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public ExportedReservation stays(List<ExportedStay> stays) {
        this.stays = stays;
        return this;
    }

    /**
     * The price of the stay
     */
    public Money total() {
        return total;
    }

    /** Sets {@link #total()}. */
    public ExportedReservation total(Money total) {
        this.total = total;
        return this;
    }
}
