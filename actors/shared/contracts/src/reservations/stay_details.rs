//! The details of a stay that a response includes in addition to the reservation, read or returned together.

use domain::{MealPlan, ReservationId};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::{GuestDetails, Hold, Party, Reservation};
use crate::scope;

/// The version of the service that introduced these messages.
const SINCE: u32 = 5;

/// The data stored alongside a reservation.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct StayDetails {
    /// Guest details other than name and special requests.
    pub guest: GuestDetails,
    /// The children, and the taxes that are paid at the hotel.
    pub party: Party,
    /// The meals in the price, if the hotel stated them.
    pub meal_plan: Option<MealPlan>,
}

/// As [`super::HoldForParty`], but the reply also has the details, so that nobody has to read them to answer the guest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = HeldStay, route = self.hold.route(), access = self.hold.access(), since = SINCE)]
pub struct HoldStay {
    pub hold: Hold,
    pub guest: GuestDetails,
    /// The age of each child.
    pub children: Vec<u8>,
}

/// A new reservation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct HeldStay {
    pub reservation: Reservation,
    pub details: StayDetails,
}

/// Reads the details of a stay, for callers who may see the reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = StayDetails,
    route = Route::Slot(self.reservation.slot()),
    access = Access::scopes(&[scope::RESERVATIONS_READ, scope::HOTEL_MANAGE]).or_services(&["ui", "reservations"]),
    since = SINCE,
)]
pub struct GetStayDetails {
    pub reservation: ReservationId,
}
