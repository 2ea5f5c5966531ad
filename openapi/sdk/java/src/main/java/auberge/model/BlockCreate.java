// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * Rooms that are set aside for a group.
 */
public final class BlockCreate {
    @JsonProperty("allotments") private List<BlockRoomsCreate> allotments;

    @JsonProperty("company_id") private String companyId;

    @JsonProperty("company_pays") private CompanyPays companyPays;

    @JsonProperty("cut_off") private LocalDate cutOff;

    @JsonProperty("guest_rooms_max") private Integer guestRoomsMax;

    @JsonProperty("link_closed") private Boolean linkClosed;

    @JsonProperty("name") private String name;

    @JsonProperty("status") private BlockStatus status;

    /**
     * The rooms, within 60 nights. Entries for the same room type and night add up.
     */
    public List<BlockRoomsCreate> allotments() {
        return allotments;
    }

    /** Sets {@link #allotments()}. */
    public BlockCreate allotments(List<BlockRoomsCreate> allotments) {
        this.allotments = allotments;
        return this;
    }

    /**
     * The organiser.
     */
    public String companyId() {
        return companyId;
    }

    /** Sets {@link #companyId()}. */
    public BlockCreate companyId(String companyId) {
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
    public BlockCreate companyPays(CompanyPays companyPays) {
        this.companyPays = companyPays;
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
    public BlockCreate cutOff(LocalDate cutOff) {
        this.cutOff = cutOff;
        return this;
    }

    /**
     * The most rooms a night that one guest can take by the link, in all bookings and holds with their mailbox,
     * account or browser. It does not bind staff.
     */
    public Integer guestRoomsMax() {
        return guestRoomsMax;
    }

    /** Sets {@link #guestRoomsMax()}. */
    public BlockCreate guestRoomsMax(int guestRoomsMax) {
        this.guestRoomsMax = guestRoomsMax;
        return this;
    }

    /**
     * Whether the link and the code take no bookings for now. The rooms stay set aside, and staff can book them.
     */
    public Boolean linkClosed() {
        return linkClosed;
    }

    /** Sets {@link #linkClosed()}. */
    public BlockCreate linkClosed(boolean linkClosed) {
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
    public BlockCreate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Only a {@code definite} block takes rooms off sale. A {@code cancelled} one takes no bookings.
     */
    public BlockStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public BlockCreate status(BlockStatus status) {
        this.status = status;
        return this;
    }
}
