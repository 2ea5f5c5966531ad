// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * Changes. Absent members are unchanged.
 */
public final class BlockUpdate {
    @JsonProperty("allotments") private List<BlockRoomsCreate> allotments;

    @JsonProperty("company_id") private Optional<String> companyId;

    @JsonProperty("company_pays") private Optional<CompanyPays> companyPays;

    @JsonProperty("cut_off") private LocalDate cutOff;

    @JsonProperty("guest_rooms_max") private Integer guestRoomsMax;

    @JsonProperty("link_closed") private Boolean linkClosed;

    @JsonProperty("name") private String name;

    @JsonProperty("status") private BlockStatus status;

    /**
     * The rooms, within 60 nights. Entries for the same room type and night add up.
     */
    public BlockUpdate allotments(List<BlockRoomsCreate> allotments) {
        this.allotments = allotments;
        return this;
    }

    /**
     * The organiser.
     */
    public BlockUpdate companyId(String companyId) {
        this.companyId = Optional.ofNullable(companyId);
        return this;
    }

    /**
     * The charges that go to the organiser; by default as for its other bookings. A change applies to later
     * pick-ups.
     */
    public BlockUpdate companyPays(CompanyPays companyPays) {
        this.companyPays = Optional.ofNullable(companyPays);
        return this;
    }

    /**
     * When this business day ends, the rooms that are not picked up go back on sale. A new date sets them aside
     * again.
     */
    public BlockUpdate cutOff(LocalDate cutOff) {
        this.cutOff = cutOff;
        return this;
    }

    /**
     * The most rooms a night that one guest can take by the link, in all bookings and holds with their mailbox,
     * account or browser. It does not bind staff.
     */
    public BlockUpdate guestRoomsMax(int guestRoomsMax) {
        this.guestRoomsMax = guestRoomsMax;
        return this;
    }

    /**
     * Whether the link and the code take no bookings for now. The rooms stay set aside, and staff can book them.
     */
    public BlockUpdate linkClosed(boolean linkClosed) {
        this.linkClosed = linkClosed;
        return this;
    }

    /**
     * The name of the group or the event. Guests who open the booking link see it.
     */
    public BlockUpdate name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Only a {@code definite} block takes rooms off sale. A {@code cancelled} one takes no bookings.
     */
    public BlockUpdate status(BlockStatus status) {
        this.status = status;
        return this;
    }
}
