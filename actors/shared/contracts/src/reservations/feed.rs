//! The calendar feeds (iCalendar) of numbered rooms: those that portals publish, and the room's own.

use domain::{Date, FeedId, HotelId, ReservationId, RoomId};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::Room;

/// The most feeds that a hotel reads.
pub const FEEDS_MAX: usize = 200;
/// The most bookings in a feed that are not over.
pub const FEED_EVENTS_MAX: usize = 400;
/// The longest address of a feed, in bytes.
pub const FEED_URL_BYTES_MAX: usize = 2_000;
/// The time between two fetches, in seconds.
pub const FEED_INTERVAL_SECS: i64 = 15 * 60;
/// The time without a successful fetch after which a feed is stale, in seconds.
pub const FEED_STALE_SECS: i64 = 2 * 3600;

/// A portal's feed with the bookings of one room.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Feed {
    /// Contains the hotel's slot.
    pub id: FeedId,
    pub hotel: HotelId,
    pub room: RoomId,
    /// The name of the portal, in reports.
    pub channel: String,
    /// Secret: it opens the portal's calendar.
    pub url: String,
    /// The user or client that added it.
    pub by: String,
    /// All times are the server's.
    pub added_at: Timestamp,
    /// The last successful fetch.
    pub fetched_at: Option<Timestamp>,
    /// Why the last fetch failed.
    pub error: Option<FeedError>,
    /// The bookings that were recorded from it, and are not over.
    pub events: Vec<FeedEvent>,
}

impl std::fmt::Debug for Feed {
    // Secrets are never logged.
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Feed").field("id", &self.id).field("error", &self.error).finish_non_exhaustive()
    }
}

impl Feed {
    /// Whether it may have bookings that are unknown here: it was never read, or not for [`FEED_STALE_SECS`].
    pub fn is_stale(&self, now: Timestamp) -> bool {
        match self.fetched_at {
            None if self.error.is_some() => true,
            fetched_at => now > fetched_at.unwrap_or(self.added_at).plus_secs(FEED_STALE_SECS),
        }
    }
}

/// A booking in a feed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FeedEvent {
    /// The hash of its `UID`.
    pub uid: u64,
    pub check_in: Date,
    pub check_out: Date,
}

/// Why a feed was not read. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FeedError {
    ForbiddenAddress,
    Unreachable,
    Status(u16),
    TooLarge,
    Malformed,
}

/// Adds a feed, and fetches it at once. Adding the same address to the same room again returns that feed.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Feed, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(FEEDS_WRITE))]
pub struct AddFeed {
    pub hotel: HotelId,
    pub room: RoomId,
    pub channel: String,
    /// The sender has checked it.
    pub url: String,
}

impl std::fmt::Debug for AddFeed {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("AddFeed").field("room", &self.room).finish_non_exhaustive()
    }
}

/// Stops reading a feed. Its reservations stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = crate::any_of!(FEEDS_WRITE))]
pub struct RemoveFeed {
    pub hotel: HotelId,
    pub feed: FeedId,
}

/// Fetches a feed now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = crate::any_of!(FEEDS_WRITE))]
pub struct RefreshFeed {
    pub hotel: HotelId,
    pub feed: FeedId,
}

/// The result of a fetch. Bookings are recorded, changed and cancelled to match it; an error changes none.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = Access::services(&["reservations"]))]
pub struct FeedFetched {
    pub hotel: HotelId,
    pub feed: FeedId,
    pub result: Result<Vec<FeedEvent>, FeedError>,
}

/// Reads the feeds of a hotel, for its managers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Feed>, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(FEEDS_READ))]
pub struct ListFeeds {
    pub hotel: HotelId,
}

/// Gives a room's own feed a new secret address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Room, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(FEEDS_WRITE))]
pub struct ReplaceFeedKey {
    pub hotel: HotelId,
    pub room: RoomId,
}

/// Reads the secret in the address of a room's own feed, for managers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = FeedKey, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(FEEDS_READ))]
pub struct GetFeedKey {
    pub hotel: HotelId,
    pub room: RoomId,
}

/// The reply to [`GetFeedKey`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FeedKey {
    /// The path of the feed, with the secret.
    pub path: String,
}

/// Reads the periods in which a room cannot be sold, for whoever has the secret of its feed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<BusyPeriod>, route = Route::Slot(self.hotel.slot()), access = Access::ANYONE)]
pub struct ListBusyPeriods {
    pub hotel: HotelId,
    pub room: RoomId,
    pub key: String,
}

/// Nights on which a room cannot be sold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BusyPeriod {
    pub from: Date,
    /// The day after the last night.
    pub until: Date,
    /// `None`: the room is out of order, or its type is closed or sold out.
    pub reservation: Option<ReservationId>,
}
