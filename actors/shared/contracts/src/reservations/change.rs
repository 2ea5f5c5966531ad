//! Changes of a stay: other dates, rooms, guests or another rate, with the difference in price.

use domain::{FeeKind, Money, PaymentId, ReservationId};
use protocol::{Personal, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::hold::OWNER_OR_STAFF;
use super::{Quote, Reservation, VisitorAddress};

/// Changes a stay to that of a quote. One turn releases the rooms of the old stay and takes those of the new one, or does neither.
///
/// A hold gets the new stay and total. Of a paid reservation the difference is refunded, or has to be paid: guests and partners
/// pay as much of it first as their payment terms make due, while the rooms of both stays are held; for changes by the hotel it is due at the hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ChangedReservation, route = Route::Slot(self.reservation.slot()), access = OWNER_OR_STAFF)]
pub struct ChangeStay {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    /// From an offer of the same hotel.
    pub quote: Quote,
    /// The part of the difference that the hotel keeps if the new stay costs less. Only the hotel may set it; `None` means that
    /// it keeps nothing.
    pub penalty: Option<Money>,
    /// As in [`super::Hold`], for rooms that are held until they are paid.
    pub address: Option<VisitorAddress>,
    /// For the hotel, in place of `penalty`: the nights cost as much together as they did. Taxes follow the new stay.
    pub keep_price: bool,
}

/// The content of a sealed offer for a change ([`super::GetOffers::change_of`]). It is valid for this reservation only, because it can have prices of the
/// time when that was booked. The names of its fields differ from those of a [`Quote`], so that neither is taken for the other.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangeOffer {
    pub change_of: ReservationId,
    pub new_stay: Quote,
}

/// The longest sealed [`ChangeOffer`], in characters. It has each part of its reservation, and each of 50 rooms can be one.
pub const CHANGE_OFFER_CHARS_MAX: usize = 400_000;

/// Staff adds rooms to a reservation that is confirmed or checked in. They have the prices and terms of their offer, and the other
/// rooms stay as they are. No payment is awaited.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = crate::any_of!(DESK_WRITE))]
pub struct AddStays {
    pub reservation: ReservationId,
    /// From an offer for a new booking at the same hotel.
    #[impersonal]
    pub quote: Quote,
    /// Who sleeps in each new room, in the order of the quote's rooms.
    pub guest_names: Vec<Option<String>>,
    /// The version that the reservation must have. Without it, the offer of the latest change counts as a retry, and adds nothing.
    pub expect: Option<u32>,
}

impl std::fmt::Debug for AddStays {
    // Personal data is never logged.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("AddStays").field("reservation", &self.reservation).finish_non_exhaustive()
    }
}

/// Previews the result of [`ChangeStay`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = StayChange, route = Route::Slot(self.reservation.slot()), access = super::hold::READERS_AND_OWNERS)]
pub struct PreviewChange {
    pub reservation: ReservationId,
    pub quote: Quote,
    pub penalty: Option<Money>,
    pub keep_price: bool,
}

/// Previews a change at a price that staff has agreed with the guest. [`ChangeStay`] makes it, with the quote of the reply. Nights
/// that are over keep their price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = StayChange, route = Route::Slot(self.reservation.slot()), access = crate::any_of!(DESK_WRITE))]
pub struct PreviewPrice {
    pub reservation: ReservationId,
    /// The number of the one stay that changes. See [`Quote::changed_room`].
    pub stay: Option<u16>,
    /// From an offer for a change. `None`: only the price changes, whether or not these rooms are still on sale.
    pub quote: Option<Quote>,
    pub price: AgreedPrice,
}

/// In minor units, with the taxes that are part of the total. Extras are added to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum AgreedPrice {
    /// For each room and each night that is not over.
    Night(i64),
    /// For all rooms and nights, with those that are over.
    Stay(i64),
}

/// Gives up a change that waits for its payment: the old stay stands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = OWNER_OR_STAFF)]
pub struct WithdrawChange {
    pub reservation: ReservationId,
    /// Refused if the reservation has another version.
    #[serde(default)]
    pub expect: Option<u32>,
}

/// How far a change is.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ChangeStatus {
    /// It was only calculated.
    Preview,
    /// The rooms of both stays are held until the difference is paid.
    AwaitingPayment,
    /// The reservation has the new stay.
    Done,
}

impl ChangeStatus {
    /// The name in REST responses.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Preview => "preview",
            Self::AwaitingPayment => "awaiting_payment",
            Self::Done => "done",
        }
    }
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
    /// The fee that the hotel keeps for the nights and rooms that are given up.
    pub penalty: i64,
    /// The amount refunded to the guest.
    pub refund: i64,
    /// The amount due for the change to take effect.
    pub payable: i64,
    /// The amount that is still due afterwards, at the hotel or from the saved card, without taxes that are paid at the hotel.
    pub due_at_hotel: i64,
    /// Until when it has to be paid; only while it waits for the payment.
    pub expires_at: Option<Timestamp>,
    /// The payment that is open or has succeeded.
    pub payment: Option<PaymentId>,
    /// The part of earlier discounts that a cheaper stay uses up instead of being refunded.
    pub discount_used: i64,
    /// The number of the stay, if the change is the cancellation of one room.
    pub cancelled_room: Option<u16>,
}

impl StayChange {
    /// The difference that the change makes to the guest's charges, without taxes that are paid at the hotel.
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
    /// The change that waits for its payment.
    pub pending: Option<Box<PendingChange>>,
    /// The latest change that took effect.
    pub latest: Option<Box<StayChange>>,
    /// The total before the changes that the guest has made since the hotel's last one.
    pub agreed_total: Option<i64>,
    /// The latest payment that was started for a change. It pays for nothing else.
    pub payment: Option<PaymentId>,
}

/// A change that waits for its payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct PendingChange {
    pub change: StayChange,
    /// Whether its payment has already extended the time, which happens once.
    pub extended: bool,
}

/// A reservation and its change.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ChangedReservation {
    pub reservation: Reservation,
    pub change: StayChange,
}
