//! The people in each room, for housekeeping and the kitchen.

use domain::{Date, HotelId, MealPlan, RoomId};
use protocol::Request;
use serde::{Deserialize, Serialize};

use super::{Occupant, StayStatus};

/// Reads the stays that include a night, whether or not their guests have arrived.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<HeadCount>, at = self.hotel, access = crate::any_of!(ROOMS_READ), heavy)]
pub struct ListHeadCounts {
    pub hotel: HotelId,
    pub night: Date,
}

/// The guests of one stay on one night.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeadCount {
    pub room: Option<RoomId>,
    /// [`Stay::room_name`](super::Stay::room_name).
    pub room_name: String,
    pub status: StayStatus,
    pub is_last_night: bool,
    pub adults: u32,
    /// Including infants.
    pub children: u32,
    /// One per infant, up to the room type's number of cots.
    pub cots: u32,
    pub meal_plan: Option<MealPlan>,
    /// The name and the quantity of each extra that was chosen by the night, such as breakfast.
    pub extras: Vec<(String, u32)>,
    /// Only for callers who may read reservations. Without the number of the room.
    pub occupant: Option<Occupant>,
    /// The special requests of its booking. Only for callers who may read reservations.
    pub requests: Option<String>,
}
