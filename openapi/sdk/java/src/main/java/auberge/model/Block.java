// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * Rooms that are set aside for a group.
 */
public final class Block {
    @JsonProperty("allotments") private List<BlockRooms> allotments;

    @JsonProperty("booking_url") private String bookingUrl;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("company_pays") private CompanyPays companyPays;

    @JsonProperty("created_at") private Instant createdAt;

    @JsonProperty("currency") private String currency;

    @JsonProperty("cut_off") private LocalDate cutOff;

    @JsonProperty("guest_rooms_max") private int guestRoomsMax;

    @JsonProperty("hotel_id") private String hotelId;

    @JsonProperty("id") private String id;

    @JsonProperty("link_closed") private boolean linkClosed;

    @JsonProperty("name") private String name;

    @JsonProperty("nights") private List<BlockNight> nights;

    @JsonProperty("promo_code") private String promoCode;

    @JsonProperty("released_at") private Instant releasedAt;

    @JsonProperty("status") private BlockStatus status;

    @JsonProperty("updated_at") private Instant updatedAt;

    /**
     * The rooms, within 60 nights. Entries for the same room type and night add up.
     */
    public List<BlockRooms> allotments() {
        return allotments;
    }

    /** Sets {@link #allotments()}. */
    public Block allotments(List<BlockRooms> allotments) {
        this.allotments = allotments;
        return this;
    }

    /**
     * The hotel's page with the block's dates and rooms, for its guests.
     */
    public String bookingUrl() {
        return bookingUrl;
    }

    /** Sets {@link #bookingUrl()}. */
    public Block bookingUrl(String bookingUrl) {
        this.bookingUrl = bookingUrl;
        return this;
    }

    /**
     * The organiser.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public Block companyId(String companyId) {
        this.companyId = companyId;
        return this;
    }

    /**
     * The charges that go to the organiser; by default as for its other bookings. A change applies to later
     * pick-ups.
     */
    public CompanyPays companyPays() {
        return companyPays;
    }

    /** Sets {@link #companyPays()}. */
    public Block companyPays(CompanyPays companyPays) {
        this.companyPays = companyPays;
        return this;
    }

    /**
     * When it was created.
     */
    public Instant createdAt() {
        return createdAt;
    }

    /** Sets {@link #createdAt()}. */
    public Block createdAt(Instant createdAt) {
        this.createdAt = createdAt;
        return this;
    }

    /**
     * The currency of the agreed prices.
     */
    public String currency() {
        return currency;
    }

    /** Sets {@link #currency()}. */
    public Block currency(String currency) {
        this.currency = currency;
        return this;
    }

    /**
     * When this business day ends, the rooms that are not picked up go back on sale. A new date sets them aside
     * again.
     */
    public LocalDate cutOff() {
        return cutOff;
    }

    /** Sets {@link #cutOff()}. */
    public Block cutOff(LocalDate cutOff) {
        this.cutOff = cutOff;
        return this;
    }

    /**
     * The most rooms a night that one guest can take by the link, in all bookings and holds with their mailbox,
     * account or browser. It does not bind staff.
     */
    public int guestRoomsMax() {
        return guestRoomsMax;
    }

    /** Sets {@link #guestRoomsMax()}. */
    public Block guestRoomsMax(int guestRoomsMax) {
        this.guestRoomsMax = guestRoomsMax;
        return this;
    }

    /**
     * The hotel.
     */
    public String hotelId() {
        return hotelId;
    }

    /** Sets {@link #hotelId()}. */
    public Block hotelId(String hotelId) {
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
    public Block id(String id) {
        this.id = id;
        return this;
    }

    /**
     * Whether the link and the code take no bookings for now. The rooms stay set aside, and staff can book them.
     */
    public boolean linkClosed() {
        return linkClosed;
    }

    /** Sets {@link #linkClosed()}. */
    public Block linkClosed(boolean linkClosed) {
        this.linkClosed = linkClosed;
        return this;
    }

    /**
     * The name of the group or the event. Guests who open the booking link see it.
     */
    public String name() {
        return name;
    }

    /** Sets {@link #name()}. */
    public Block name(String name) {
        this.name = name;
        return this;
    }

    /**
     * The pick-up, by room type and night.
     */
    public List<BlockNight> nights() {
        return nights;
    }

    /** Sets {@link #nights()}. */
    public Block nights(List<BlockNight> nights) {
        this.nights = nights;
        return this;
    }

    /**
     * The code with which guests and partners book from it. It works unless {@code link_closed} is set, until it is
     * replaced or the block is released or cancelled.
     */
    public String promoCode() {
        return promoCode;
    }

    /** Sets {@link #promoCode()}. */
    public Block promoCode(String promoCode) {
        this.promoCode = promoCode;
        return this;
    }

    /**
     * When its remaining rooms went back on sale.
     */
    public Instant releasedAt() {
        return releasedAt;
    }

    /** Sets {@link #releasedAt()}. */
    public Block releasedAt(Instant releasedAt) {
        this.releasedAt = releasedAt;
        return this;
    }

    /**
     * Only a {@code definite} block takes rooms off sale. A {@code cancelled} one takes no bookings.
     */
    public BlockStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public Block status(BlockStatus status) {
        this.status = status;
        return this;
    }

    /**
     * When it was last changed or released. A pick-up does not count.
     */
    public Instant updatedAt() {
        return updatedAt;
    }

    /** Sets {@link #updatedAt()}. */
    public Block updatedAt(Instant updatedAt) {
        this.updatedAt = updatedAt;
        return this;
    }
}
