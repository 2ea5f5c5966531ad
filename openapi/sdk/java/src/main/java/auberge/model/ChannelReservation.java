// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * A reservation as a portal has it.
 */
public final class ChannelReservation {
    @JsonProperty("commission") private Money commission;

    @JsonProperty("guest") private DeskGuest guest;

    @JsonProperty("paid_at_channel") private Boolean paidAtChannel;

    @JsonProperty("revision") private long revision;

    @JsonProperty("status") private ChannelStatus status;

    @JsonProperty("stays") private List<ChannelStay> stays;

    /**
     * The portal's commission, for reports.
     */
    public Money commission() {
        return commission;
    }

    /** Sets {@link #commission()}. */
    public ChannelReservation commission(Money commission) {
        this.commission = commission;
        return this;
    }

    /**
     * The guest. No mail is sent.
     */
    public DeskGuest guest() {
        return guest;
    }

    /** Sets {@link #guest()}. */
    public ChannelReservation guest(DeskGuest guest) {
        this.guest = guest;
        return this;
    }

    /**
     * Whether the portal has collected the total. Otherwise the guest pays at the hotel.
     */
    public Boolean paidAtChannel() {
        return paidAtChannel;
    }

    /** Sets {@link #paidAtChannel()}. */
    public ChannelReservation paidAtChannel(boolean paidAtChannel) {
        this.paidAtChannel = paidAtChannel;
        return this;
    }

    /**
     * Grows with each change at the portal. A revision that is not higher than the last one changes nothing.
     */
    public long revision() {
        return revision;
    }

    /** Sets {@link #revision()}. */
    public ChannelReservation revision(long revision) {
        this.revision = revision;
        return this;
    }

    /**
     * Its status there.
     */
    public ChannelStatus status() {
        return status;
    }

    /** Sets {@link #status()}. */
    public ChannelReservation status(ChannelStatus status) {
        this.status = status;
        return this;
    }

    /**
     * One for each room, also if it is cancelled. Their dates leave no night out.
     */
    public List<ChannelStay> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public ChannelReservation stays(List<ChannelStay> stays) {
        this.stays = stays;
        return this;
    }
}
