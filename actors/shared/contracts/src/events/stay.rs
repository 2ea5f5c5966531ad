//! Stays in events, without their guests.

use domain::{Date, HotelId, ReservationId, RoomId, RoomTypeId};
use serde::{Deserialize, Serialize};

use crate::reservations::{Stay, StayStatus};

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

/// A stay that has changed its status, or its dates or its room while its guests are in the house.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StayProgress {
    pub reservation: ReservationId,
    /// The version of the reservation.
    pub version: u32,
    pub hotel: HotelId,
    /// The owner of the reservation.
    pub owner: String,
    pub stay: StayOutline,
    pub room_type: RoomTypeId,
    /// The room that its guests are in, or have just left, with its number.
    pub room: Option<(RoomId, String)>,
}
