//! Stays in events and in the list of doors, without their guests.

use domain::{Date, HotelId, ReservationId, RoomId, RoomTypeId};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use super::{Nights, Stay, StayStatus};

/// One room of a reservation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct StayOutline {
    pub number: u16,
    pub status: StayStatus,
    pub check_in: Date,
    /// [`Stay::leaves_on`].
    pub check_out: Date,
}

impl From<(&Stay, StayStatus)> for StayOutline {
    fn from((stay, status): (&Stay, StayStatus)) -> Self {
        Self { number: stay.number, status, check_in: stay.check_in(), check_out: stay.leaves_on() }
    }
}

/// A stay with its doors.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StayProgress {
    pub reservation: ReservationId,
    /// The version of the reservation.
    pub version: u32,
    pub hotel: HotelId,
    /// The owner of the reservation; empty if it may not know the room yet.
    pub owner: String,
    pub stay: StayOutline,
    pub room_type: RoomTypeId,
    /// The room that its guests are in, were promised, or have just left, with its number.
    pub room: Option<(RoomId, String)>,
    /// In the order of time. Empty once the stay has ended, and while automatic assignment can still move it.
    pub doors: Vec<Door>,
    pub is_test: bool,
}

/// Consecutive nights of a stay in one room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Door {
    pub room: RoomId,
    pub number: String,
    pub nights: Nights,
    pub opens_at: Timestamp,
    pub closes_at: Timestamp,
}
