//! Hotel details for guests: check-in and check-out times, phone number and VAT id.

use domain::{HotelId, TimeOfDay};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

use crate::scope;

/// The version of the service that introduced these messages.
const SINCE: u32 = 4;

/// The most hotels in one [`SetHotelInfo`] or [`ListHotelInfo`].
pub const HOTEL_INFO_MAX: usize = 200;

/// Hotel details that are not part of the profile.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HotelInfo {
    /// When check-in begins. The cancellation deadlines of new offers are counted back from it, and no-shows are recorded from it on.
    pub check_in: TimeOfDay,
    /// When check-out ends.
    pub check_out: TimeOfDay,
    /// The phone number for guests.
    pub phone: Option<String>,
    /// The VAT id, or another tax number, for receipts.
    pub vat_id: Option<String>,
}

impl Default for HotelInfo {
    fn default() -> Self {
        Self { check_in: TimeOfDay::hour(15), check_out: TimeOfDay::hour(11), phone: None, vat_id: None }
    }
}

/// Stores hotel details. All hotels of one command belong to one shard. It can be stored before the hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = self.hotels.first().map_or(Route::SINGLE, |(hotel, _)| Route::Slot(hotel.slot())),
    access = Access::scopes(&[scope::HOTEL_MANAGE]),
    since = SINCE,
)]
pub struct SetHotelInfo {
    /// At most [`HOTEL_INFO_MAX`].
    pub hotels: Vec<(HotelId, HotelInfo)>,
}

/// Reads a hotel's details. The defaults if nothing is stored.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = HotelInfo, route = Route::Slot(self.hotel.slot()), access = Access::ANYONE, since = SINCE)]
pub struct GetHotelInfo {
    pub hotel: HotelId,
}

/// Reads hotel details. Sent to every shard. Hotels without stored values are missing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<(HotelId, HotelInfo)>,
    route = Route::AllShards,
    access = Access::ANYONE,
    since = SINCE,
)]
pub struct ListHotelInfo {
    /// At most [`HOTEL_INFO_MAX`].
    pub hotels: Vec<HotelId>,
}
