//! What a response says of a stay beside the reservation itself, read or returned at once.

use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::{GuestDetails, Hold, Party, Reservation, Reservations};
use crate::scope;
use domain::{MealPlan, ReservationId};

/// The version of the service that introduced these messages.
const SINCE: u32 = 5;

/// What is stored beside a reservation.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct StayDetails {
    /// What the guest said beside name and wishes.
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

/// Reads the details of a stay, for those who may see the reservation.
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
