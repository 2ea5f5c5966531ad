//! The rooms that visitors can book on a hotel's site.

use domain::{Date, RoomTypeId};
use serde::{Deserialize, Serialize};

/// A part of the [night audit](super::NightAudit). It is empty while the hotel is off sale.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OnlineSales {
    /// Each room type on sale, with the first stay that visitors are offered or else the nearest to an offer. Those that have only
    /// private rate plans are absent: that is the hotel's decision, and no task.
    pub room_types: Vec<(RoomTypeId, super::TriedStay)>,
    /// The room types that are offered only for distant, imminent or very long stays, each with a usual stay that they refuse.
    pub limited: Vec<(RoomTypeId, super::TriedStay)>,
    /// See [`Settings::unguaranteed_rooms_max`](super::Settings::unguaranteed_rooms_max).
    pub unguaranteed_rooms_max: Option<u64>,
    /// The nights that have reached this limit, and still have a free room.
    pub nights_at_limit: Vec<Date>,
}
