//! Test clocks: a separate time for one hotel, which integrators advance to test events that are weeks away.

use domain::HotelId;
use protocol::{Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

/// How many days a hotel can be ahead of the server.
pub const TEST_CLOCK_DAYS_MAX: u32 = 730;

/// Gives a hotel a test clock. It follows the server's time until it is advanced.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = TestClock, at = self.hotel, access = crate::any_of!(HOTEL_WRITE))]
pub struct CreateTestClock {
    pub hotel: HotelId,
    /// Advances it as [`AdvanceTestClock`] does. In a hotel with many reservations, it first takes over their timers in several turns.
    pub to: Option<Timestamp>,
}

/// Advances a test clock. Holds that expire and refunds that fall due on the way are processed in order, each
/// at its own time.
///
/// One turn processes a limited number of them. If more remain, the clock stops at the last one processed,
/// and the request has to be repeated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = TestClock, at = self.hotel, access = crate::any_of!(HOTEL_WRITE))]
pub struct AdvanceTestClock {
    pub hotel: HotelId,
    pub to: Timestamp,
}

/// Removes a test clock, which returns the hotel to the server's time. Open holds are ended and scheduled
/// refunds sent first, because their times may be far in the future. If there are too many for one turn, the
/// reply is `false`, and the request has to be repeated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = bool, at = self.hotel, access = crate::any_of!(HOTEL_WRITE))]
pub struct DeleteTestClock {
    pub hotel: HotelId,
}

/// Reads the test clock of a hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = TestClock, at = self.hotel, access = crate::any_of!(HOTEL_READ))]
pub struct GetTestClock {
    pub hotel: HotelId,
}

/// Reads the test clocks of the hotels that the caller manages, in the order of the hotels' ids. Sent to every shard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<TestClock>, route = Route::AllShards, access = crate::any_of!(HOTEL_READ))]
pub struct ListTestClocks {
    /// Only of hotels with an id after this one.
    pub after: Option<HotelId>,
    /// The most clocks that each shard returns.
    pub limit: u32,
}

/// Reads the time at a hotel: that of its test clock, or the server's.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Timestamp, route = Route::Slot(self.hotel.slot()), public)]
pub struct GetHotelTime {
    pub hotel: HotelId,
}

/// The test clock of a hotel.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TestClock {
    pub hotel: HotelId,
    /// The time at the hotel.
    pub now: Timestamp,
    /// The server's time at its creation.
    pub created_at: Timestamp,
}
