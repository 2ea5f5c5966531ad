//! Changes of a stay: other dates, rooms, guests or another rate, with the difference in price.

use domain::{FeeKind, Money, PaymentId, ReservationId};
use protocol::{Personal, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::hold::OWNER_OR_STAFF;
use super::{Quote, Reservation, VisitorAddress};

/// Changes a stay to match a quote. The old rooms are released and the new ones taken atomically.
///
/// A hold simply gets the new stay and total. On a paid reservation, a lower price is refunded. If the price
/// is higher, a guest or partner first pays the part of the difference that their payment terms make due, and
/// the rooms of both stays are held until then. If the hotel makes the change, the difference is due at the
/// hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ChangedReservation, on = self.reservation, access = OWNER_OR_STAFF, preview)]
pub struct ChangeStay {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    /// From an offer of the same hotel.
    pub quote: Quote,
    /// The part of the saving that the hotel keeps if the new stay costs less. Only the hotel may set it;
    /// `None` means no fee.
    pub penalty: Option<Money>,
    /// As in [`super::Hold`], for rooms that are held until they are paid.
    pub address: Option<VisitorAddress>,
    /// Keeps the total price of the nights unchanged; taxes follow the new stay. Only the hotel may set it,
    /// instead of `penalty`.
    pub keep_price: bool,
}

impl ChangeStay {
    /// A change of any version to the offered stay, without a fee.
    pub const fn new(reservation: ReservationId, quote: Quote) -> Self {
        Self { reservation, expect: None, quote, penalty: None, address: None, keep_price: false }
    }
}

/// The content of a sealed offer for a change ([`super::GetOffers::change_of`]). It is valid only for this
/// reservation, because it can contain the prices originally booked. Its field names differ from a
/// [`Quote`]'s, so that one cannot be parsed as the other.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeOffer {
    pub change_of: ReservationId,
    pub new_stay: Quote,
}

/// The maximum length of a sealed [`ChangeOffer`], in characters. It contains every part of its reservation,
/// and each of 50 rooms can be a separate part.
pub const CHANGE_OFFER_CHARS_MAX: usize = 400_000;

/// Adds rooms to a confirmed or checked-in reservation, for staff. The new rooms have their offer's prices
/// and terms, and the existing ones are unchanged. It takes effect without waiting for a payment.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal, derive_more::Debug)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE), preview)]
// Personal data is never logged.
#[debug("AddStays({reservation:?})")]
pub struct AddStays {
    pub reservation: ReservationId,
    /// From an offer for a new booking at the same hotel.
    #[impersonal]
    pub quote: Quote,
    /// The guest in each new room, in the order of the quote's rooms.
    pub guest_names: Vec<Option<String>>,
    /// The version that the reservation must have. If `None`, repeating the latest change's offer counts as a
    /// retry and adds nothing.
    pub expect: Option<u32>,
}

/// Previews a change at a price that staff have agreed with the guest. To apply it, send [`ChangeStay`] with
/// the quote from the reply. Past nights keep their price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = StayChange, route = Route::Slot(self.reservation.slot()), access = crate::any_of!(DESK_WRITE))]
pub struct PreviewPrice {
    pub reservation: ReservationId,
    /// The number of the one stay that changes. See [`Quote::changed_room`].
    pub stay: Option<u16>,
    /// From an offer for a change. `None` changes only the price, even if these rooms are no longer on sale.
    pub quote: Option<Quote>,
    pub price: AgreedPrice,
}

/// In minor units, with the taxes that are part of the total. Extras are added to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum AgreedPrice {
    /// The price per room for each remaining night.
    Night(i64),
    /// The total for all rooms and nights, including past nights.
    Stay(i64),
}

/// The unit of an agreed price: each room and each night that is not over, or all rooms and nights together.
#[derive(Debug, Clone, Copy, Default, input::Input)]
pub enum AgreedPriceUnit {
    #[default]
    Night,
    Stay,
}

impl AgreedPriceUnit {
    /// So many minor units for this unit.
    pub const fn price(self, amount: i64) -> AgreedPrice {
        match self {
            Self::Night => AgreedPrice::Night(amount),
            Self::Stay => AgreedPrice::Stay(amount),
        }
    }
}

/// Withdraws a change that is awaiting payment. The original stay is kept.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = OWNER_OR_STAFF)]
pub struct WithdrawChange {
    pub reservation: ReservationId,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
}

/// How far a change is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, input::Input)]
#[input(name = "StayChangeStatus")]
pub enum ChangeStatus {
    /// Calculated, but not applied.
    Preview,
    /// The rooms of both stays are held until the difference is paid.
    AwaitingPayment,
    /// The reservation has the new stay.
    Done,
}

/// A change of a stay and its price. Amounts are in minor units of the reservation's currency.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct StayChange {
    pub status: ChangeStatus,
    /// The new stay.
    #[impersonal]
    pub quote: Quote,
    /// The total of the old stay.
    pub total_before: i64,
    /// The fee that the hotel keeps for the cancelled nights and rooms.
    pub penalty: i64,
    /// The amount refunded to the guest.
    pub refund: i64,
    /// The amount due for the change to take effect.
    pub payable: i64,
    /// The balance after the change, due at the hotel or from the saved card. It excludes taxes paid at the
    /// hotel.
    pub due_at_hotel: i64,
    /// The payment deadline, while the change is awaiting payment.
    pub expires_at: Option<Timestamp>,
    /// The payment that is open or has succeeded.
    pub payment: Option<PaymentId>,
    /// The discounts that lapse with their charges. This part of the saving is not refunded.
    pub discount_used: i64,
    /// The number of the stay, if the change is the cancellation of one room.
    pub cancelled_room: Option<u16>,
    /// The price of the nights that early departures and no-shows have released. `quote` still has them, and the folio does not.
    pub released: i64,
    /// The same part of `total_before`.
    pub released_before: i64,
}

impl StayChange {
    /// The net change in the guest's charges, excluding taxes paid at the hotel.
    pub const fn difference(&self) -> i64 {
        self.quote.total - self.total_before + self.penalty + self.discount_used
    }

    /// The folio's name for [`penalty`](Self::penalty).
    pub const fn fee_kind(&self) -> FeeKind {
        if self.cancelled_room.is_some() { FeeKind::RoomCancellation } else { FeeKind::Change }
    }
}

/// The changes of a confirmed reservation.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct Changes {
    /// The number of the latest change.
    pub number: u8,
    /// The change that is awaiting payment.
    pub pending: Option<Box<PendingChange>>,
    /// The latest change that took effect.
    pub latest: Option<Box<StayChange>>,
    /// The total before any changes that the guest has made since the hotel last changed the booking.
    pub agreed_total: Option<i64>,
    /// The latest payment that was started for a change. It pays for nothing else.
    pub payment: Option<PaymentId>,
    /// The rooms that can be [reinstated](super::ReinstateRoom).
    #[impersonal]
    pub cancelled_rooms: Vec<super::CancelledRoom>,
}

/// A change that is awaiting payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct PendingChange {
    pub change: StayChange,
    /// Whether its payment has already extended the deadline, which is allowed once.
    pub extended: bool,
}

/// A reservation and its change.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ChangedReservation {
    pub reservation: Reservation,
    pub change: StayChange,
}
