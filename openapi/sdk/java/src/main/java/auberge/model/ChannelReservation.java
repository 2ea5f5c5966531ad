// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.LocalDate;
import java.util.List;

/**
 * A reservation as a portal has it.
 */
public final class ChannelReservation {
    @JsonProperty("cancellation_fee") private Money cancellationFee;

    @JsonProperty("collected") private Money collected;

    @JsonProperty("commission") private Money commission;

    @JsonProperty("guest") private ChannelGuest guest;

    @JsonProperty("included_tourist_tax") private Money includedTouristTax;

    @JsonProperty("paid") private Money paid;

    @JsonProperty("paid_at_channel") private Boolean paidAtChannel;

    @JsonProperty("requests") private String requests;

    @JsonProperty("revision") private long revision;

    @JsonProperty("status") private ChannelStatus status;

    @JsonProperty("stays") private List<ChannelStay> stays;

    @JsonProperty("tourist_tax") private ChannelTouristTax touristTax;

    @JsonProperty("virtual_card") private Boolean virtualCard;

    @JsonProperty("virtual_card_from") private LocalDate virtualCardFrom;

    @JsonProperty("virtual_card_total") private Money virtualCardTotal;

    /**
     * The fee for all rooms that are cancelled or dropped so far, or for a no-show. Without it there is none, and
     * staff gets a task if the rate plan's policy has one.
     */
    public Money cancellationFee() {
        return cancellationFee;
    }

    /** Sets {@link #cancellationFee()}. */
    public ChannelReservation cancellationFee(Money cancellationFee) {
        this.cancellationFee = cancellationFee;
        return this;
    }

    /**
     * The amount that the portal collects, if it is not the total. It overrides {@code paid_at_channel}, and the guest
     * pays the rest.
     */
    public Money collected() {
        return collected;
    }

    /** Sets {@link #collected()}. */
    public ChannelReservation collected(Money collected) {
        this.collected = collected;
        return this;
    }

    /**
     * The portal's commission. It is credited to the portal's account.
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
    public ChannelGuest guest() {
        return guest;
    }

    /** Sets {@link #guest()}. */
    public ChannelReservation guest(ChannelGuest guest) {
        this.guest = guest;
        return this;
    }

    /**
     * The tourist tax within the totals. It replaces the hotel's own.
     */
    public Money includedTouristTax() {
        return includedTouristTax;
    }

    /** Sets {@link #includedTouristTax()}. */
    public ChannelReservation includedTouristTax(Money includedTouristTax) {
        this.includedTouristTax = includedTouristTax;
        return this;
    }

    /**
     * The amount that the guest has paid to the hotel at the channel manager, less refunds. By default 0, or as
     * before if there are no {@code stays}.
     */
    public Money paid() {
        return paid;
    }

    /** Sets {@link #paid()}. */
    public ChannelReservation paid(Money paid) {
        this.paid = paid;
        return this;
    }

    /**
     * Whether the portal has collected the total, or the fee of a cancellation. Otherwise the hotel collects it.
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
     * The guest's requests. Card numbers are masked, and the first 1,000 characters are kept.
     */
    public String requests() {
        return requests;
    }

    /** Sets {@link #requests()}. */
    public ChannelReservation requests(String requests) {
        this.requests = requests;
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
     * Its status there. A {@code requested} one holds its rooms, and makes no reservation until it is confirmed.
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
     * One for each room. A cancellation may have none.
     */
    public List<ChannelStay> stays() {
        return stays;
    }

    /** Sets {@link #stays()}. */
    public ChannelReservation stays(List<ChannelStay> stays) {
        this.stays = stays;
        return this;
    }

    /**
     * {@code in_total}: the totals contain it. {@code at_hotel}: the guest pays it there. {@code remitted_by_channel}: the portal pays
     * it to the authority, and the totals do not contain it. By default it is as in the hotel's own prices.
     */
    public ChannelTouristTax touristTax() {
        return touristTax;
    }

    /** Sets {@link #touristTax()}. */
    public ChannelReservation touristTax(ChannelTouristTax touristTax) {
        this.touristTax = touristTax;
        return this;
    }

    /**
     * Whether the hotel charges a virtual card of the portal, and not the guest. It overrides {@code paid_at_channel}.
     * Never send its number.
     */
    public Boolean virtualCard() {
        return virtualCard;
    }

    /** Sets {@link #virtualCard()}. */
    public ChannelReservation virtualCard(boolean virtualCard) {
        this.virtualCard = virtualCard;
        return this;
    }

    /**
     * The first day on which that card can be charged. By default, the day of arrival.
     */
    public LocalDate virtualCardFrom() {
        return virtualCardFrom;
    }

    /** Sets {@link #virtualCardFrom()}. */
    public ChannelReservation virtualCardFrom(LocalDate virtualCardFrom) {
        this.virtualCardFrom = virtualCardFrom;
        return this;
    }

    /**
     * The amount on that card, if it is not the total.
     */
    public Money virtualCardTotal() {
        return virtualCardTotal;
    }

    /** Sets {@link #virtualCardTotal()}. */
    public ChannelReservation virtualCardTotal(Money virtualCardTotal) {
        this.virtualCardTotal = virtualCardTotal;
        return this;
    }
}
