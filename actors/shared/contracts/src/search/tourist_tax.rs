//! Per-person, per-night taxes: `reservations` sends them separately from the hotel profile.

use domain::pricing::TaxAmount;
use domain::{HotelId, TouristTax};
use protocol::{Access, ReadConsistency, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::filtered::SINCE;

/// Replaces the taxes of a hotel. Ignored if later ones are stored. They can arrive before the hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["reservations"]), since = SINCE)]
pub struct UpdateTouristTaxes {
    pub hotel: HotelId,
    pub taxes: Vec<TouristTax>,
    /// The time of the change, by the clock of `reservations`.
    pub at: Timestamp,
}

/// Reads the charges payable at hotels in addition to the total. Hotels where nothing is due are missing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<(HotelId, Vec<TaxAmount>)>,
    route = Route::SINGLE,
    access = Access::ANYONE,
    consistency = ReadConsistency::BoundedStaleness,
    since = SINCE,
)]
pub struct ListTaxesAtHotels {
    /// At most 100.
    pub hotels: Vec<HotelId>,
    pub nights: u32,
    /// All people, with the children.
    pub guests: u16,
    /// The age of each child.
    pub children: Vec<u8>,
}
