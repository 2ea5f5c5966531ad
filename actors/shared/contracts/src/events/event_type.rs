//! The table of event types. The OpenAPI documents have a schema for each.

use serde::{Deserialize, Serialize};

macro_rules! event_types {
    ($($(#[doc = $doc:literal])+ $name:ident = $text:literal,)+) => {
        /// The event type. Stored by position: types are only appended.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        pub enum EventType {
            $($(#[doc = $doc])+ $name,)+
        }

        impl EventType {
            /// All types.
            pub const ALL: &[Self] = &[$(Self::$name),+];

            /// The name in the REST API. The part before the full stop is the kind of its object.
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$name => $text,)+
                }
            }

            /// Its cause, for the OpenAPI documents.
            pub const fn description(self) -> &'static str {
                match self {
                    $(Self::$name => concat!($($doc),+).trim_ascii_start(),)+
                }
            }
        }
    };
}

event_types! {
    /// Rooms were held, or a booking came from a portal or an import. If it is not held, the event of its status follows.
    ReservationCreated = "reservation.created",
    /// A reservation became confirmed, also because a check-in, a no-show or a cancellation was undone.
    ReservationConfirmed = "reservation.confirmed",
    /// The guest, a partner, a portal or the hotel cancelled a reservation.
    ReservationCancelled = "reservation.cancelled",
    /// A hold ended without payment.
    ReservationExpired = "reservation.expired",
    /// The guests of a reservation's first room have arrived.
    ReservationCheckedIn = "reservation.checked_in",
    /// The last stay of a reservation has ended.
    ReservationCheckedOut = "reservation.checked_out",
    /// All stays of a reservation are no-shows.
    ReservationNoShow = "reservation.no_show",
    /// Any other change of a reservation, such as guest details, an extended hold or a refund.
    ReservationUpdated = "reservation.updated",
    /// A payment began.
    PaymentCreated = "payment.created",
    /// The guest has to authenticate a payment (3-D Secure).
    PaymentRequiresAction = "payment.requires_action",
    /// A payment was received.
    PaymentSucceeded = "payment.succeeded",
    /// A payment ended without money.
    PaymentFailed = "payment.failed",
    /// A refund began.
    RefundCreated = "refund.created",
    /// A refund was paid.
    RefundSucceeded = "refund.succeeded",
    /// A refund failed, possibly after it had succeeded.
    RefundFailed = "refund.failed",
    /// The number of rooms for sale changed on some nights.
    AvailabilityUpdated = "availability.updated",
    /// Prices or restrictions changed on some nights.
    RatesUpdated = "rates.updated",
    /// A hotel was added.
    HotelCreated = "hotel.created",
    /// A hotel, its room types or its rate plans changed.
    HotelUpdated = "hotel.updated",
    /// An account was opened.
    UserCreated = "user.created",
    /// An account changed.
    UserUpdated = "user.updated",
    /// An account was closed.
    UserDeleted = "user.deleted",
    /// The owner of a webhook endpoint requested a test.
    EndpointTest = "webhook_endpoint.test",
    /// The server has lost data, as in a restore. Read the objects that you follow again.
    FeedGap = "feed.gap",
    /// Any other change of a payment's status or of its refunded amount.
    PaymentUpdated = "payment.updated",
    /// One change of a reservation added lines to its folio.
    FolioLinesPosted = "folio.lines_posted",
    /// An invoice or a credit note was issued or imported.
    InvoiceCreated = "invoice.created",
    /// The open amount of an invoice changed, a credit note cancelled it, or its buyer was erased.
    InvoiceUpdated = "invoice.updated",
    /// A numbered room was added.
    RoomCreated = "room.created",
    /// A room's number, type, condition or periods out of order changed.
    RoomUpdated = "room.updated",
    /// A numbered room was removed.
    RoomDeleted = "room.deleted",
    /// The record of a guest was added.
    GuestCreated = "guest.created",
    /// A guest's details or notes changed, or a duplicate was merged into the record.
    GuestUpdated = "guest.updated",
    /// The record of a guest was a duplicate, and is now a part of another one.
    GuestMerged = "guest.merged",
    /// The record of a guest was erased, or its only reservation has another guest now.
    GuestDeleted = "guest.deleted",
    /// A block was added.
    BlockCreated = "block.created",
    /// A block's details changed, such as its status or its cut-off. A pick-up has the events of its reservation.
    BlockUpdated = "block.updated",
    /// The remaining rooms of a block went back on sale, at its cut-off or earlier.
    BlockReleased = "block.released",
    /// A company was added.
    CompanyCreated = "company.created",
    /// A company's details changed.
    CompanyUpdated = "company.updated",
    /// A company's payment, a refund of its credit, a write-off, or the reversal of one was recorded.
    CompanyPaymentCreated = "company_payment.created",
    /// A company's payment settles other invoices, or was refunded or reversed.
    CompanyPaymentUpdated = "company_payment.updated",
    /// The guests of a room have arrived, or their check-out was undone.
    StayCheckedIn = "stay.checked_in",
    /// The guests of a room have left.
    StayCheckedOut = "stay.checked_out",
    /// The guests of a room have not come.
    StayNoShow = "stay.no_show",
    /// A stay was cancelled alone, or with its reservation while it was in house or had a door.
    StayCancelled = "stay.cancelled",
    /// The doors of a stay changed, the day of a planned move began, or the stay is expected again.
    StayUpdated = "stay.updated",
    /// A chargeback or an inquiry began.
    PaymentDisputed = "payment.disputed",
    /// A dispute changed, without a decision.
    PaymentDisputeUpdated = "payment.dispute_updated",
    /// A dispute was decided for the hotel.
    PaymentDisputeWon = "payment.dispute_won",
    /// A dispute was decided against the hotel.
    PaymentDisputeLost = "payment.dispute_lost",
    /// The night audit has sealed a day of the books.
    BusinessDayClosed = "business_day.closed",
    /// A sale without a booking was recorded.
    SaleCreated = "sale.created",
    /// A sale without a booking was reversed.
    SaleReversed = "sale.reversed",
}

impl std::str::FromStr for EventType {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        Self::ALL.iter().copied().find(|kind| kind.as_str() == text).ok_or(())
    }
}

impl std::fmt::Display for EventType {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.as_str())
    }
}

input::text_form!(
    EventType,
    Self,
    input::Shape::line(0, 64),
    input::Code::new("not-an-event-type"),
    Self::EndpointTest,
    |text| text.parse().ok()
);
