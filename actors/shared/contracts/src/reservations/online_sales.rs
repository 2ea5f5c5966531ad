//! The rooms that visitors can book on a hotel's site.

use domain::{Date, RoomTypeId};
use serde::{Deserialize, Serialize};

/// A part of the [night audit](super::NightAudit). It is empty while the hotel is off sale.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OnlineSales {
    /// Each room type on sale, with the first arrival that visitors are offered.
    pub room_types: Vec<(RoomTypeId, Result<Date, Unsold>)>,
    /// See [`Settings::unguaranteed_rooms_max`](super::Settings::unguaranteed_rooms_max).
    pub unguaranteed_rooms_max: Option<u64>,
    /// The nights that have reached this limit, and still have a free room.
    pub nights_at_limit: Vec<Date>,
}

/// Why visitors are offered no stay at all in a room type.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unsold {
    NoPrice,
    /// Only companies and blocks can book it. That is the hotel's decision, and no task.
    OnlyPrivateRates,
    Closed,
    NoFreeRoom,
    Restricted,
}
