//! Searches with conditions and results that version 2 of `search` added. Searches without them are still sent as [`FindHotels`]
//! and [`ListHotels`](super::ListHotels), which a group answers while the cluster is upgraded.

use domain::{Currency, HotelId};
use protocol::{Access, ReadConsistency, Request, Route};
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{FindHotels, FoundHotels, HotelPage};

/// The version of `search` that introduced these requests.
pub(super) const SINCE: u32 = 2;

/// A search with further conditions.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct FilteredSearch {
    pub find: FindHotels,
    /// Only offers whose cancellation is still free now. Without a stay: only hotels with such a rate plan.
    pub free_cancellation: bool,
    /// The age of each child among the guests.
    pub children: Vec<u8>,
}

/// Finds hotels as [`FindHotels`] does.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = FoundHotels,
    route = Route::SINGLE,
    access = Access::ANYONE,
    consistency = ReadConsistency::BoundedStaleness,
    since = SINCE,
)]
pub struct FindFilteredHotels(pub FilteredSearch);

/// Finds hotels as [`ListHotels`](super::ListHotels) does.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = HotelPage,
    route = Route::SINGLE,
    access = Access::ANYONE,
    consistency = ReadConsistency::BoundedStaleness,
    since = SINCE,
)]
pub struct ListFilteredHotels {
    pub search: FilteredSearch,
    /// Whether the page has the number of all hotels that match. Each hotel of the city is priced for it.
    pub count: bool,
}

/// Finds all hotels that match a search, for a map. Its limit, position and sort order are not used.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = HotelMap,
    route = Route::SINGLE,
    access = Access::ANYONE,
    consistency = ReadConsistency::BoundedStaleness,
    since = SINCE,
)]
pub struct MapHotels(pub FilteredSearch);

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
