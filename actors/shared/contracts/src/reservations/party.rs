//! The party: the ages of the children among the guests, and the taxes that they pay at the hotel. A [`Quote`] has the number of
//! guests only, so these are stored beside the reservation.

use domain::pricing::TaxAmount;
use domain::{HotelId, ReservationId, Stay};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::{BookForGuest, ChangeStay, ChangedReservation, GuestDetails, Hold, Offers, Quote, Reservation};
use crate::scope;

/// The version of the service that introduced children.
const SINCE: u32 = 4;

/// The ages of the children of a reservation, and the taxes that are paid at the hotel.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Party {
    /// The age of each child at the time of the stay. The number of guests includes them.
    pub children: Vec<u8>,
    /// They are not part of the total.
    pub taxes_at_hotel: Vec<TaxAmount>,
}

/// The content of a sealed offer for guests with children. Without children, the content is a [`Quote`]. The names of its fields
/// differ from those of a quote, so that neither is taken for the other.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartyQuote {
    pub quoted: Quote,
    /// The age of each child, for which the taxes were calculated.
    pub children: Vec<u8>,
}

/// Reads a hotel's offers to guests with children.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = PartyOffers,
    route = Route::Slot(self.hotel.slot()),
    access = if self.change_of.is_some() { super::list::READERS } else { Access::ANYONE },
    since = SINCE,
)]
pub struct GetPartyOffers {
    pub hotel: HotelId,
    pub stay: Stay,
    /// All people, with the children.
    pub guests: u32,
    pub rooms: u32,
    /// The age of each child. `None` for the change of a reservation: the ages stay as they are if the number of guests does.
    pub children: Option<Vec<u8>>,
    /// The reservation whose stay is to be changed, as for [`super::GetChangeOffers`].
    pub change_of: Option<ReservationId>,
}

/// A hotel's offers for a party with children.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartyOffers {
    pub offers: Offers,
    /// For all offers alike.
    pub party: Party,
}

/// [`Hold`] for guests with children.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = self.hold.route(), access = self.hold.access(), since = SINCE)]
pub struct HoldForParty {
    pub hold: Hold,
    pub details: GuestDetails,
    /// The age of each child.
    pub children: Vec<u8>,
}

/// [`BookForGuest`] for guests with children.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = self.booking.route(), access = self.booking.access(), since = SINCE)]
pub struct BookForParty {
    pub booking: BookForGuest,
    pub details: GuestDetails,
    /// The age of each child.
    pub children: Vec<u8>,
}

/// [`ChangeStay`] for guests with children.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = ChangedReservation,
    route = self.change.route(),
    access = self.change.access(),
    since = SINCE,
)]
pub struct ChangeStayOfParty {
    pub change: ChangeStay,
    /// The age of each child.
    pub children: Vec<u8>,
}

/// Reads the ages of children and the taxes at the hotel, for callers who may see the reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Party,
    route = Route::Slot(self.reservation.slot()),
    access = Access::scopes(&[scope::RESERVATIONS_READ, scope::HOTEL_MANAGE]).or_services(&["ui", "reservations"]),
    since = SINCE,
)]
pub struct GetParty {
    pub reservation: ReservationId,
}
