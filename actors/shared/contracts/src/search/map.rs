//! Hotels on a map.

use std::sync::Arc;

use domain::{Currency, HotelId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::FindHotels;

/// Finds all hotels that match a search, for a map. Its limit, position and sort order are not used.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = HotelMap, route = Route::SINGLE, public)]
pub struct MapHotels(pub FindHotels);

/// The maximum number of hotels on a map.
pub const MAP_HOTELS_MAX: usize = 250;

/// The hotels that match a search, with their positions.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct HotelMap {
    /// In the recommended order, at most [`MAP_HOTELS_MAX`].
    pub hotels: Vec<MappedHotel>,
    /// The number of all hotels that match.
    pub count: u32,
}

/// A hotel on a map.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct MappedHotel {
    pub id: HotelId,
    pub name: Arc<str>,
    /// Degrees north.
    pub latitude: f64,
    /// Degrees east.
    pub longitude: f64,
    pub currency: Currency,
    /// The total of the cheapest offer; without a stay, the lowest price of a night.
    pub price: i64,
}
