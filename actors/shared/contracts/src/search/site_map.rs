//! The hotels that are listed for search engines.

use domain::HotelId;
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

/// The most hotels in one part. The protocol of sitemaps permits 50,000 addresses.
pub const SITE_MAP_HOTELS_MAX: u32 = 10_000;

/// Lists the hotels that can be booked, in parts of about equal size. A hotel is always in the same one of a number of parts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = SiteMapPart, route = Route::SINGLE, public)]
pub struct ListSiteMap {
    /// From 0.
    pub part: u32,
    /// The number of parts; at least 1.
    pub parts: u32,
}

/// A part of the hotels that can be booked.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SiteMapPart {
    /// The number of parts that keeps each within [`SITE_MAP_HOTELS_MAX`]. If it is larger than the requested one, `hotels` is empty.
    pub parts: u32,
    /// In the order of their ids.
    pub hotels: Vec<HotelId>,
}
