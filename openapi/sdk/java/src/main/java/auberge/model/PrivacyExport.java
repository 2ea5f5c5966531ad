// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * The personal data of one person.
 */
public final class PrivacyExport {
    @JsonProperty("channel_messages") private List<ExportedMessage> channelMessages;

    @JsonProperty("enquiries") private List<ExportedEnquiry> enquiries;

    @JsonProperty("former_reservation_ids") private List<String> formerReservationIds;

    @JsonProperty("guest_records") private List<ExportedGuest> guestRecords;

    @JsonProperty("invited_hotel_ids") private List<String> invitedHotelIds;

    @JsonProperty("is_pending_address") private boolean isPendingAddress;

    @JsonProperty("other_reservations") private List<ExportedRooms> otherReservations;

    @JsonProperty("payments") private List<ExportedPayment> payments;

    @JsonProperty("reservations") private List<ExportedReservation> reservations;

    @JsonProperty("reviews") private List<Review> reviews;

    @JsonProperty("user") private ExportedAccount user;

    /**
     * The bookings from portals that wait for a hotel's staff
     */
    public List<ExportedMessage> channelMessages() {
        return channelMessages;
    }

    /** Sets {@link #channelMessages()}. */
    public PrivacyExport channelMessages(List<ExportedMessage> channelMessages) {
        this.channelMessages = channelMessages;
        return this;
    }

    /**
     * The enquiries that hotels have not answered
     */
    public List<ExportedEnquiry> enquiries() {
        return enquiries;
    }

    /** Sets {@link #enquiries()}. */
    public PrivacyExport enquiries(List<ExportedEnquiry> enquiries) {
        this.enquiries = enquiries;
        return this;
    }

    /**
     * The reservations in which another address has replaced this one
     */
    public List<String> formerReservationIds() {
        return formerReservationIds;
    }

    /** Sets {@link #formerReservationIds()}. */
    public PrivacyExport formerReservationIds(List<String> formerReservationIds) {
        this.formerReservationIds = formerReservationIds;
        return this;
    }

    /**
     * The person's records at hotels
     */
    public List<ExportedGuest> guestRecords() {
        return guestRecords;
    }

    /** Sets {@link #guestRecords()}. */
    public PrivacyExport guestRecords(List<ExportedGuest> guestRecords) {
        this.guestRecords = guestRecords;
        return this;
    }

    /**
     * The hotels to whose staff the address is invited
     */
    public List<String> invitedHotelIds() {
        return invitedHotelIds;
    }

    /** Sets {@link #invitedHotelIds()}. */
    public PrivacyExport invitedHotelIds(List<String> invitedHotelIds) {
        this.invitedHotelIds = invitedHotelIds;
        return this;
    }

    /**
     * Whether an account has requested the address as its new one
     */
    public boolean isPendingAddress() {
        return isPendingAddress;
    }

    /** Sets {@link #isPendingAddress()}. */
    public PrivacyExport isPendingAddress(boolean isPendingAddress) {
        this.isPendingAddress = isPendingAddress;
        return this;
    }

    /**
     * The guest's rooms in the reservations of other people. For a person in the guest register, their entries
     */
    public List<ExportedRooms> otherReservations() {
        return otherReservations;
    }

    /** Sets {@link #otherReservations()}. */
    public PrivacyExport otherReservations(List<ExportedRooms> otherReservations) {
        this.otherReservations = otherReservations;
        return this;
    }

    /**
     * The payments of the reservations, and all others that were made under this address
     */
    public List<ExportedPayment> payments() {
        return payments;
    }

    /** Sets {@link #payments()}. */
    public PrivacyExport payments(List<ExportedPayment> payments) {
        this.payments = payments;
        return this;
    }

    /**
     * The reservations with this address, and those that the account or the guest has made, the oldest first
     */
    public List<ExportedReservation> reservations() {
        return reservations;
    }

    /** Sets {@link #reservations()}. */
    public PrivacyExport reservations(List<ExportedReservation> reservations) {
        this.reservations = reservations;
        return this;
    }

    /**
     * The reviews of the stays
     */
    public List<Review> reviews() {
        return reviews;
    }

    /** Sets {@link #reviews()}. */
    public PrivacyExport reviews(List<Review> reviews) {
        this.reviews = reviews;
        return this;
    }

    /**
     * The account with this address. Absent for the managers of hotels
     */
    public ExportedAccount user() {
        return user;
    }

    /** Sets {@link #user()}. */
    public PrivacyExport user(ExportedAccount user) {
        this.user = user;
        return this;
    }
}
