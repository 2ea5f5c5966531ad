//! The lifecycle of one reservation: room hold, changes, cancellation, check-in and check-out.

use domain::{Money, ReservationId};
use protocol::{Access, Personal, Request, Route};
use serde::{Deserialize, Serialize};

use super::{
    AdmissionId, ChangedReservation, DetailsChange, Guest, GuestDetails, Quote, Reservation, StayChange,
};
use crate::scope;

/// Holds rooms for every night of a stay, or for none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.quote.hotel.slot()),
    access = Access::scopes(&[scope::RESERVATIONS_WRITE]).or_services(&["ui"]),
)]
pub struct Hold {
    /// Price and conditions, from an opened offer.
    #[impersonal]
    pub quote: Quote,
    pub guest: Guest,
    /// Special requests of the guest.
    pub requests: Option<String>,
    /// The booker's own reference.
    pub reference: Option<String>,
    /// The admission that was counted for it; only callers who manage the hotel need none.
    pub admission: Option<AdmissionId>,
    pub details: GuestDetails,
    /// [`Stay::guest_name`](super::Stay::guest_name) of the first rooms, in their order.
    pub guest_names: Vec<Option<String>>,
    /// Whether the sender has found that the caller is an account that has verified the guest's address. Then an unpaid booking needs no code.
    pub has_verified_account: bool,
    /// See [`Reservation::return_url`].
    #[serde(default)]
    pub return_url: Option<String>,
}

/// Changes the guest, guest details or special requests: all of them, or none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = OWNER_OR_STAFF)]
pub struct Modify {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    pub guest: Option<Guest>,
    /// `Some(None)` removes the requests.
    pub requests: Option<Option<String>>,
    pub details: DetailsChange,
    /// Sets [`Stay::guest_name`](super::Stay::guest_name), by the number of the stay.
    pub guest_names: Vec<(u16, Option<String>)>,
}

impl Modify {
    /// Changes nothing.
    pub fn new(reservation: ReservationId) -> Self {
        Self {
            reservation,
            expect: None,
            guest: None,
            requests: None,
            details: DetailsChange::default(),
            guest_names: Vec::new(),
        }
    }
}

/// Cancels a reservation. A guest or partner pays the fee that the cancellation policy sets; when the hotel cancels, everything
/// is refunded unless it sets a fee.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = OWNER_OR_STAFF)]
pub struct Cancel {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    /// The cancellation fee that the hotel keeps. Only the hotel may set it; `None` means no fee when the hotel cancels.
    pub penalty: Option<Money>,
}

/// Cancels one of several rooms, on the terms of [`Cancel`]. It is a change that takes effect at once. Extras for each person follow
/// the guests who are left. Once the guests are there, staff can cancel a room none of whose nights is over.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ChangedReservation, route = Route::Slot(self.reservation.slot()), access = OWNER_OR_STAFF)]
pub struct CancelRoom {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    /// The number of the stay.
    pub stay: u16,
    /// See [`Cancel::penalty`].
    pub penalty: Option<Money>,
}

/// Previews the result of [`CancelRoom`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = StayChange, route = Route::Slot(self.cancel.reservation.slot()), access = READERS_AND_OWNERS)]
pub struct PreviewCancelRoom {
    pub cancel: CancelRoom,
}

/// Callers who may change a reservation, if the state shows that it is theirs.
pub(super) const OWNER_OR_STAFF: Access = crate::any_of!(RESERVATIONS_WRITE, DESK_WRITE).or_services(&["ui"]);
/// Changing or paying one's own reservation begins with reading it. REST's operations for reading need their scope all the same.
pub(super) const READERS_AND_OWNERS: Access =
    crate::any_of!(RESERVATIONS_READ, RESERVATIONS_WRITE, PAYMENTS_WRITE).or_services(&[
        "ui",
        "payments",
        "reservations",
    ]);

/// Reads one reservation, for callers who may see it: its owner, the bearer of its secret link, staff of its hotel,
/// administrators; `payments` and `reservations` in their own name.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = READERS_AND_OWNERS)]
pub struct GetReservation {
    pub reservation: ReservationId,
}

/// Reads one reservation by the secret link that was mailed to its guest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.reservation.slot()),
    // The tag is the credential.
    access = Access::ANYONE,
)]
pub struct GetReservationByLink {
    pub reservation: ReservationId,
    /// The link's tag, see [`BookingLink`](super::BookingLink).
    pub tag: String,
}
