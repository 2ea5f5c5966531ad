//! Bookings that were lost, and that a payment or a saved card shows. They hold their rooms until staff decides.

use domain::{Date, HotelId, ReservationId, RoomTypeId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::{FROM_RESERVATIONS, OWN, Payable};

/// The longest time for which online sales wait for the bank to be read after a loss of data, in seconds.
pub const SALES_WAIT_SECS: i64 = 300;

/// Rooms of one type that a booking has for the same nights.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookedRooms {
    pub room_type: RoomTypeId,
    pub check_in: Date,
    pub check_out: Date,
    pub rooms: u32,
}

impl BookedRooms {
    /// The number of these that the bank keeps for a booking.
    pub const LISTED_MAX: usize = 30;
}

/// To `reservations`: sets the rooms that are held for a lost booking. Rooms that the reservation itself has are not counted twice.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = OWN)]
pub struct HoldLostRooms {
    pub hotel: HotelId,
    pub reservation: ReservationId,
    /// Empty to release them.
    pub booked: Vec<BookedRooms>,
    /// The payment is still being compared, so the booking counts as lost only if it does not exist.
    pub is_suspected: bool,
}

/// Reads each shard's lost bookings, including those that staff has settled lately.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = LostBookings, route = Route::AllShards, access = OWN)]
pub struct ListLostBookings;

/// The reply to [`ListLostBookings`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostBookings {
    pub bookings: Vec<HoldLostRooms>,
    /// Whether a hotel's own account is still being read, and may have more.
    pub is_reading: bool,
}

/// From `reservations`: staff has made a booking in place of a lost one. It gets the lost one's payments.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.lost.slot()), access = FROM_RESERVATIONS)]
pub struct BookedAgain {
    pub lost: ReservationId,
    pub reservation: ReservationId,
    /// For a payment of 0.
    pub payable: Payable,
}
