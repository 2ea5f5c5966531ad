// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Instant;

/** An event. Each type has a class, and one that this version of the package does not know is an {@link UnknownEvent}. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.EXISTING_PROPERTY, property = "type", visible = true,
        defaultImpl = UnknownEvent.class)
@JsonSubTypes({
    @JsonSubTypes.Type(name = "availability.updated", value = AvailabilityUpdatedEvent.class)
    , @JsonSubTypes.Type(name = "block.created", value = BlockCreatedEvent.class),
            @JsonSubTypes.Type(name = "block.released", value = BlockReleasedEvent.class),
            @JsonSubTypes.Type(name = "block.updated", value = BlockUpdatedEvent.class),
            @JsonSubTypes.Type(name = "business_day.closed", value = BusinessDayClosedEvent.class),
            @JsonSubTypes.Type(name = "company.created", value = CompanyCreatedEvent.class),
            @JsonSubTypes.Type(name = "company.updated", value = CompanyUpdatedEvent.class),
            @JsonSubTypes.Type(name = "company_payment.created", value = CompanyPaymentCreatedEvent.class),
            @JsonSubTypes.Type(name = "company_payment.updated", value = CompanyPaymentUpdatedEvent.class),
            @JsonSubTypes.Type(name = "feed.gap", value = FeedGapEvent.class),
            @JsonSubTypes.Type(name = "folio.lines_posted", value = FolioLinesPostedEvent.class),
            @JsonSubTypes.Type(name = "guest.created", value = GuestCreatedEvent.class),
            @JsonSubTypes.Type(name = "guest.deleted", value = GuestDeletedEvent.class),
            @JsonSubTypes.Type(name = "guest.merged", value = GuestMergedEvent.class),
            @JsonSubTypes.Type(name = "guest.updated", value = GuestUpdatedEvent.class),
            @JsonSubTypes.Type(name = "hotel.created", value = HotelCreatedEvent.class),
            @JsonSubTypes.Type(name = "hotel.updated", value = HotelUpdatedEvent.class),
            @JsonSubTypes.Type(name = "invoice.created", value = InvoiceCreatedEvent.class),
            @JsonSubTypes.Type(name = "invoice.updated", value = InvoiceUpdatedEvent.class),
            @JsonSubTypes.Type(name = "payment.created", value = PaymentCreatedEvent.class),
            @JsonSubTypes.Type(name = "payment.dispute_lost", value = PaymentDisputeLostEvent.class),
            @JsonSubTypes.Type(name = "payment.dispute_updated", value = PaymentDisputeUpdatedEvent.class),
            @JsonSubTypes.Type(name = "payment.dispute_won", value = PaymentDisputeWonEvent.class),
            @JsonSubTypes.Type(name = "payment.disputed", value = PaymentDisputedEvent.class),
            @JsonSubTypes.Type(name = "payment.failed", value = PaymentFailedEvent.class),
            @JsonSubTypes.Type(name = "payment.requires_action", value = PaymentRequiresActionEvent.class),
            @JsonSubTypes.Type(name = "payment.succeeded", value = PaymentSucceededEvent.class),
            @JsonSubTypes.Type(name = "payment.updated", value = PaymentUpdatedEvent.class),
            @JsonSubTypes.Type(name = "rates.updated", value = RatesUpdatedEvent.class),
            @JsonSubTypes.Type(name = "refund.created", value = RefundCreatedEvent.class),
            @JsonSubTypes.Type(name = "refund.failed", value = RefundFailedEvent.class),
            @JsonSubTypes.Type(name = "refund.succeeded", value = RefundSucceededEvent.class),
            @JsonSubTypes.Type(name = "reservation.cancelled", value = ReservationCancelledEvent.class),
            @JsonSubTypes.Type(name = "reservation.checked_in", value = ReservationCheckedInEvent.class),
            @JsonSubTypes.Type(name = "reservation.checked_out", value = ReservationCheckedOutEvent.class),
            @JsonSubTypes.Type(name = "reservation.confirmed", value = ReservationConfirmedEvent.class),
            @JsonSubTypes.Type(name = "reservation.created", value = ReservationCreatedEvent.class),
            @JsonSubTypes.Type(name = "reservation.expired", value = ReservationExpiredEvent.class),
            @JsonSubTypes.Type(name = "reservation.no_show", value = ReservationNoShowEvent.class),
            @JsonSubTypes.Type(name = "reservation.updated", value = ReservationUpdatedEvent.class),
            @JsonSubTypes.Type(name = "room.created", value = RoomCreatedEvent.class),
            @JsonSubTypes.Type(name = "room.deleted", value = RoomDeletedEvent.class),
            @JsonSubTypes.Type(name = "room.updated", value = RoomUpdatedEvent.class),
            @JsonSubTypes.Type(name = "sale.created", value = SaleCreatedEvent.class),
            @JsonSubTypes.Type(name = "sale.reversed", value = SaleReversedEvent.class),
            @JsonSubTypes.Type(name = "stay.cancelled", value = StayCancelledEvent.class),
            @JsonSubTypes.Type(name = "stay.checked_in", value = StayCheckedInEvent.class),
            @JsonSubTypes.Type(name = "stay.checked_out", value = StayCheckedOutEvent.class),
            @JsonSubTypes.Type(name = "stay.no_show", value = StayNoShowEvent.class),
            @JsonSubTypes.Type(name = "stay.updated", value = StayUpdatedEvent.class),
            @JsonSubTypes.Type(name = "user.created", value = UserCreatedEvent.class),
            @JsonSubTypes.Type(name = "user.deleted", value = UserDeletedEvent.class),
            @JsonSubTypes.Type(name = "user.updated", value = UserUpdatedEvent.class),
            @JsonSubTypes.Type(name = "webhook_endpoint.test", value = WebhookEndpointTestEvent.class),
})
public interface Event {
    /**
     * When it happened.
     */
    Instant createdAt();

    /**
     * An event may be delivered more than once, always with the same id. Ids grow with time.
     */
    String id();

    /**
     * Whether it is about a test, such as a booking that was made with a test bank.
     */
    boolean test();

    /**
     * The type of the event.
     */
    String type();
}
