//! Hotels' per-person, per-night taxes. They are stored separately from the profile.

use domain::{HotelId, TouristTax};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use super::HOTEL_INFO_MAX;
use crate::scope;

/// The version of the service that introduced these messages.
const SINCE: u32 = 4;

/// The most hotels in one [`SetTouristTaxes`] or [`ListTouristTaxes`].
pub const TOURIST_TAX_HOTELS_MAX: usize = HOTEL_INFO_MAX;

/// Replaces the taxes of hotels. All hotels of one command belong to one shard. They can be stored before the hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = self.hotels.first().map_or(Route::SINGLE, |(hotel, _)| Route::Slot(hotel.slot())),
    access = Access::scopes(&[scope::HOTEL_MANAGE]),
    since = SINCE,
)]
pub struct SetTouristTaxes {
    /// At most [`TOURIST_TAX_HOTELS_MAX`].
    pub hotels: Vec<(HotelId, Vec<TouristTax>)>,
}

/// Reads the taxes of a hotel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<TouristTax>,
    route = Route::Slot(self.hotel.slot()),
    access = Access::ANYONE,
    since = SINCE,
)]
pub struct GetTouristTaxes {
    pub hotel: HotelId,
}

/// Reads the taxes of hotels. Sent to every shard. Hotels without such taxes are missing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<(HotelId, Vec<TouristTax>)>,
    route = Route::AllShards,
    access = Access::ANYONE,
    since = SINCE,
)]
pub struct ListTouristTaxes {
    /// At most [`TOURIST_TAX_HOTELS_MAX`].
    pub hotels: Vec<HotelId>,
}
