//! The lifecycle of one reservation: room hold, changes, cancellation, check-in and check-out.

use domain::{Money, ReservationId};
use protocol::{Access, Personal, Request, Route};
use serde::{Deserialize, Serialize};

use super::{ChangedReservation, DetailsChange, Guest, GuestDetails, Quote, Reservation};
use crate::scope;

/// Holds rooms for every night of a stay, or for none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.quote.hotel.slot()),
    access = Access::scopes(&[scope::RESERVATIONS_WRITE]).or_services(&["ui"]),
    preview,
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
    /// The visitor's IP address, for the limit on unpaid rooms. All visitors without one share a single
    /// limit.
    pub address: Option<VisitorAddress>,
    pub details: GuestDetails,
    /// [`Stay::guest_name`](super::Stay::guest_name) of the first rooms, in their order.
    pub guest_names: Vec<Option<String>>,
    /// Whether the sender has checked that the caller's account has verified the guest's email address. If
    /// so, an unpaid booking needs no code.
    pub has_verified_account: bool,
    /// See [`Booker::return_url`](super::Booker::return_url).
    pub return_url: Option<String>,
}

/// A visitor's address as keyed hashes, so that no address is stored or logged.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct VisitorAddress {
    /// The IPv4 address, or the /64 of the IPv6 address.
    pub address: u128,
    /// The /24 of the IPv4 address, or the /48 of the IPv6 address. `None` for loopback and private addresses.
    pub network: Option<u128>,
}

impl VisitorAddress {
    /// How many times the limit of an address its network has. A network is one site, or many customers of a provider.
    pub const NETWORK_FACTOR: u32 = 4;

    /// The counter keys and limits of this visitor's address and network.
    ///
    /// Signed-in visitors are counted separately, so that anonymous ones cannot use up their limit.
    pub fn limits(self, subject: &str, address_max: u32, network_factor: u32) -> Vec<(u128, u32)> {
        let class: &[u8] = if subject.starts_with("usr_") { b"accounts" } else { b"guests" };
        let key = |level: &[u8], hash: u128| protocol::codec::hash128(&[class, level, &hash.to_be_bytes()]);
        let network_max = address_max.saturating_mul(network_factor);
        let of_network = self.network.map(|hash| (key(b"network", hash), network_max));
        [(key(b"address", self.address), address_max)].into_iter().chain(of_network).collect()
    }
}

/// Whether a subject is an account, a guest session or the bearer of a booking's link, rather than an OAuth client.
pub fn is_visitor(subject: &str) -> bool {
    ["usr_", "gst_", "lnk_"].iter().any(|prefix| subject.starts_with(prefix))
}

/// Changes the guest, guest details or special requests: all of them, or none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = Reservation, on = self.reservation, access = OWNER_OR_STAFF)]
pub struct UpdateReservation {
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

impl UpdateReservation {
    /// A request that changes nothing.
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
#[request(reply = Reservation, on = self.reservation, access = OWNER_OR_STAFF, preview)]
pub struct Cancel {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    /// The cancellation fee that the hotel keeps. Only the hotel may set it; `None` means no fee when the hotel cancels.
    pub penalty: Option<Money>,
    /// For staff: the refund waits for the end of the business day, so that a mistake can be taken back without it.
    pub refunds_at_day_end: bool,
}

/// Cancels one of several rooms, on the same terms as [`Cancel`]. It is a change that takes effect
/// immediately, and per-person extras are reduced to the remaining guests. After check-in, staff can still
/// cancel a room that has no past nights.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ChangedReservation, on = self.reservation, access = OWNER_OR_STAFF, preview)]
pub struct CancelRoom {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    /// The number of the stay.
    pub stay: u16,
    /// See [`Cancel::penalty`].
    pub penalty: Option<Money>,
    /// See [`Cancel::refunds_at_day_end`].
    pub refunds_at_day_end: bool,
}

/// Callers who may change a reservation. The service then checks that they own it or work at its hotel.
pub(super) const OWNER_OR_STAFF: Access = crate::any_of!(RESERVATIONS_WRITE, DESK_WRITE).or_services(&["ui"]);
/// Includes the write scopes, because changing or paying for a reservation starts with reading it. The REST
/// read operations still require the read scope.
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

/// Reads the reservations of a hotel that a list refers to. Those that [`GetReservation`] would refuse are left out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Reservation>, route = Route::Slot(self.hotel.slot()), access = READERS_AND_OWNERS, heavy)]
pub struct GetReservations {
    pub hotel: domain::HotelId,
    /// Only the first [`Self::IDS_MAX`] are read.
    pub ids: Vec<ReservationId>,
}

impl GetReservations {
    /// The most reservations in one reply.
    pub const IDS_MAX: usize = 100;
}

/// Reads one reservation by the secret link that was mailed to its guest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = Access::ANYONE)]
pub struct GetReservationByLink {
    pub reservation: ReservationId,
    /// The link's tag, see [`BookingLink`](super::BookingLink).
    pub tag: String,
}
