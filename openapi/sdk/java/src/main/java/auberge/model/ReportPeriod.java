// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The sums of a period. Revenue is without taxes, and after discounts.
 */
public final class ReportPeriod {
    @JsonProperty("adr") private Balance adr;

    @JsonProperty("countries") private List<ReportCountry> countries;

    @JsonProperty("fee_revenue") private Balance feeRevenue;

    @JsonProperty("guest_nights") private long guestNights;

    @JsonProperty("meal_revenue") private Balance mealRevenue;

    @JsonProperty("occupancy_percent") private double occupancyPercent;

    @JsonProperty("other_revenue") private Balance otherRevenue;

    @JsonProperty("payments") private List<ReportPayments> payments;

    @JsonProperty("revpar") private Balance revpar;

    @JsonProperty("room_revenue") private Balance roomRevenue;

    @JsonProperty("room_types") private List<ReportRoomType> roomTypes;

    @JsonProperty("rooms_available") private long roomsAvailable;

    @JsonProperty("rooms_closed") private long roomsClosed;

    @JsonProperty("rooms_sold") private long roomsSold;

    @JsonProperty("service_charges") private Balance serviceCharges;

    @JsonProperty("sources") private List<ReportSource> sources;

    @JsonProperty("taxes") private List<ReportTax> taxes;

    @JsonProperty("total_revenue") private Balance totalRevenue;

    @JsonProperty("tourist_taxes") private List<ReportTouristTax> touristTaxes;

    @JsonProperty("unpriced_rooms") private long unpricedRooms;

    @JsonProperty("untaxed_revenue") private Balance untaxedRevenue;

    /**
     * The average daily rate: {@code room_revenue} for each room sold, without {@code unpriced_rooms}.
     */
    public Balance adr() {
        return adr;
    }

    /** Sets {@link #adr()}. */
    public ReportPeriod adr(Balance adr) {
        this.adr = adr;
        return this;
    }

    /**
     * By country of residence, the most nights first.
     */
    public List<ReportCountry> countries() {
        return countries;
    }

    /** Sets {@link #countries()}. */
    public ReportPeriod countries(List<ReportCountry> countries) {
        this.countries = countries;
        return this;
    }

    /**
     * Fees, such as for cancellations and no-shows.
     */
    public Balance feeRevenue() {
        return feeRevenue;
    }

    /** Sets {@link #feeRevenue()}. */
    public ReportPeriod feeRevenue(Balance feeRevenue) {
        this.feeRevenue = feeRevenue;
        return this;
    }

    /**
     * One for each person and night.
     */
    public long guestNights() {
        return guestNights;
    }

    /** Sets {@link #guestNights()}. */
    public ReportPeriod guestNights(long guestNights) {
        this.guestNights = guestNights;
        return this;
    }

    /**
     * The meals in the price of nights.
     */
    public Balance mealRevenue() {
        return mealRevenue;
    }

    /** Sets {@link #mealRevenue()}. */
    public ReportPeriod mealRevenue(Balance mealRevenue) {
        this.mealRevenue = mealRevenue;
        return this;
    }

    /**
     * {@code rooms_sold} in percent of {@code rooms_available}.
     */
    public double occupancyPercent() {
        return occupancyPercent;
    }

    /** Sets {@link #occupancyPercent()}. */
    public ReportPeriod occupancyPercent(double occupancyPercent) {
        this.occupancyPercent = occupancyPercent;
        return this;
    }

    /**
     * Extras and incidentals.
     */
    public Balance otherRevenue() {
        return otherRevenue;
    }

    /** Sets {@link #otherRevenue()}. */
    public ReportPeriod otherRevenue(Balance otherRevenue) {
        this.otherRevenue = otherRevenue;
        return this;
    }

    /**
     * By method.
     */
    public List<ReportPayments> payments() {
        return payments;
    }

    /** Sets {@link #payments()}. */
    public ReportPeriod payments(List<ReportPayments> payments) {
        this.payments = payments;
        return this;
    }

    /**
     * {@code room_revenue} for each available room.
     */
    public Balance revpar() {
        return revpar;
    }

    /** Sets {@link #revpar()}. */
    public ReportPeriod revpar(Balance revpar) {
        this.revpar = revpar;
        return this;
    }

    /**
     * Nights without their meals, and day use.
     */
    public Balance roomRevenue() {
        return roomRevenue;
    }

    /** Sets {@link #roomRevenue()}. */
    public ReportPeriod roomRevenue(Balance roomRevenue) {
        this.roomRevenue = roomRevenue;
        return this;
    }

    /**
     * By room type, the highest revenue first.
     */
    public List<ReportRoomType> roomTypes() {
        return roomTypes;
    }

    /** Sets {@link #roomTypes()}. */
    public ReportPeriod roomTypes(List<ReportRoomType> roomTypes) {
        this.roomTypes = roomTypes;
        return this;
    }

    /**
     * The inventory, without rooms that are out of order.
     */
    public long roomsAvailable() {
        return roomsAvailable;
    }

    /** Sets {@link #roomsAvailable()}. */
    public ReportPeriod roomsAvailable(long roomsAvailable) {
        this.roomsAvailable = roomsAvailable;
        return this;
    }

    /**
     * The rooms that are out of order.
     */
    public long roomsClosed() {
        return roomsClosed;
    }

    /** Sets {@link #roomsClosed()}. */
    public ReportPeriod roomsClosed(long roomsClosed) {
        this.roomsClosed = roomsClosed;
        return this;
    }

    /**
     * Without holds, cancellations, no-shows and day use.
     */
    public long roomsSold() {
        return roomsSold;
    }

    /** Sets {@link #roomsSold()}. */
    public ReportPeriod roomsSold(long roomsSold) {
        this.roomsSold = roomsSold;
        return this;
    }

    /**
     * An amount of money that can be negative.
     */
    public Balance serviceCharges() {
        return serviceCharges;
    }

    /** Sets {@link #serviceCharges()}. */
    public ReportPeriod serviceCharges(Balance serviceCharges) {
        this.serviceCharges = serviceCharges;
        return this;
    }

    /**
     * By source, the highest revenue first.
     */
    public List<ReportSource> sources() {
        return sources;
    }

    /** Sets {@link #sources()}. */
    public ReportPeriod sources(List<ReportSource> sources) {
        this.sources = sources;
        return this;
    }

    /**
     * By kind and rate, without tourist taxes.
     */
    public List<ReportTax> taxes() {
        return taxes;
    }

    /** Sets {@link #taxes()}. */
    public ReportPeriod taxes(List<ReportTax> taxes) {
        this.taxes = taxes;
        return this;
    }

    /**
     * Rooms, meals, other revenue, fees and service charges.
     */
    public Balance totalRevenue() {
        return totalRevenue;
    }

    /** Sets {@link #totalRevenue()}. */
    public ReportPeriod totalRevenue(Balance totalRevenue) {
        this.totalRevenue = totalRevenue;
        return this;
    }

    /**
     * The tourist taxes of the nights.
     */
    public List<ReportTouristTax> touristTaxes() {
        return touristTaxes;
    }

    /** Sets {@link #touristTaxes()}. */
    public ReportPeriod touristTaxes(List<ReportTouristTax> touristTaxes) {
        this.touristTaxes = touristTaxes;
        return this;
    }

    /**
     * The rooms sold whose price is unknown or 0.
     */
    public long unpricedRooms() {
        return unpricedRooms;
    }

    /** Sets {@link #unpricedRooms()}. */
    public ReportPeriod unpricedRooms(long unpricedRooms) {
        this.unpricedRooms = unpricedRooms;
        return this;
    }

    /**
     * The revenue that is not subject to VAT.
     */
    public Balance untaxedRevenue() {
        return untaxedRevenue;
    }

    /** Sets {@link #untaxedRevenue()}. */
    public ReportPeriod untaxedRevenue(Balance untaxedRevenue) {
        this.untaxedRevenue = untaxedRevenue;
        return this;
    }
}
