//! The closures that portals' calendar feeds give to numbered rooms, and the rooms' own feeds. `channels` fetches the former.

use domain::input::Amount;
use domain::{Date, FeedId, HotelId, ReservationId, RoomId};
use input::{Input, Int};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{NightSet, Nights, Reservation, Room};

/// How long the fetches of a feed must agree before a suspicious reopening is applied, in seconds.
pub const REOPENING_SECS: i64 = 2 * 3600;

/// Reads the local time in which a room's feeds are interpreted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = FeedZone, route = Route::Slot(self.hotel.slot()), access = Access::services(&["channels"]))]
pub struct GetFeedZone {
    pub hotel: HotelId,
    pub room: RoomId,
}

/// The reply to [`GetFeedZone`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FeedZone {
    pub time_zone: String,
    /// The business date, by the hotel's clock.
    pub today: Date,
}

/// The content of a portal's feed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FeedReading {
    pub closed: NightSet,
    /// The number of events that could not be read.
    pub unreadable: u32,
}

/// A feed was added or fetched.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = Access::services(&["channels"]))]
pub struct ReportFeed {
    pub hotel: HotelId,
    pub room: RoomId,
    pub feed: FeedId,
    /// The name of the portal.
    pub channel: String,
    /// See [`Feed::stale_at`](crate::channels::Feed::stale_at).
    pub stale_at: Timestamp,
    /// `None` if the feed is new, or the fetch has failed.
    pub reading: Option<FeedReading>,
    /// With a new feed: the other feeds of its room. Any further ones are forgotten, since a recovery has left them behind.
    pub others: Option<Vec<FeedId>>,
}

/// A feed was removed: its closures end.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = Access::services(&["channels"]))]
pub struct ForgetFeed {
    pub hotel: HotelId,
    pub feed: FeedId,
}

/// Reads the closures that have one of these nights, by feed and first night.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Closure>, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(ROOMS_READ, FEEDS_READ))]
pub struct ListClosures {
    pub hotel: HotelId,
    pub nights: Nights,
}

/// Consecutive nights on which a portal has closed a room. They include neither echoes nor that portal's stays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Closure {
    pub room: RoomId,
    pub feed: FeedId,
    pub channel: String,
    pub nights: Nights,
}

/// The nights of a closure that are one booking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(name = "ClosureReservationCreate")]
pub struct ClosureStay {
    /// The first night.
    pub from: Date,
    /// The last night, included.
    pub to: Date,
    /// The number of adults.
    #[input(Int<1, 20>, default = 1)]
    pub adults: u32,
    /// The price of all nights, in minor units.
    #[input(Amount, default)]
    pub amount: i64,
}

/// Makes a reservation of the portal from nights of a closure. Its guest has the portal's name until staff enters another.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(DESK_WRITE))]
pub struct BookClosure {
    pub hotel: HotelId,
    pub feed: FeedId,
    pub stay: ClosureStay,
}

/// A matter for staff to check at a portal. A feed has at most one of each kind.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FeedTask {
    pub kind: FeedTaskKind,
    pub feed: FeedId,
    pub room: RoomId,
    pub channel: String,
    /// Empty if it is about the whole feed.
    pub nights: NightSet,
}

/// The reason for a [`FeedTask`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FeedTaskKind {
    /// The feed has not been read for two hours, or not at all.
    Stale,
    UnreadableEvents,
    /// The portal has closed nights that are taken otherwise: an echo or a double booking.
    PossibleDoubleBooking,
    /// The feed has dropped many nights. They stay closed for [`REOPENING_SECS`].
    Reopening,
    /// Such nights are on sale again.
    Reopened,
    /// The feed has dropped nights of a stay of its portal.
    StayDropped,
    /// A closure begins today, so a guest may arrive who has no stay.
    Arriving,
    /// A stay that was made of a closure may be a booking that has also come with its number.
    PossibleDuplicate,
}

impl FeedTaskKind {
    /// Whether [`DismissFeedTasks`] ends it. The others end with their cause.
    pub const fn can_be_dismissed(self) -> bool {
        !matches!(self, Self::Stale | Self::Reopening | Self::Arriving | Self::PossibleDuplicate)
    }
}

/// Staff has checked the tasks of a feed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = crate::any_of!(DESK_WRITE))]
pub struct DismissFeedTasks {
    pub hotel: HotelId,
    pub feed: FeedId,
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

impl FeedKey {
    /// The path for the portal of an incoming feed.
    pub fn path_for(&self, feed: FeedId) -> String {
        format!("{}&feed_id={feed}", self.path)
    }
}

/// Reads the periods in which a room cannot be sold, for whoever has the secret of its feed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = BusyPeriods, route = Route::Slot(self.hotel.slot()), access = Access::ANYONE)]
pub struct ListBusyPeriods {
    pub hotel: HotelId,
    pub room: RoomId,
    pub key: String,
    /// The feed of the portal that reads them.
    pub feed: Option<FeedId>,
}

/// The reply to [`ListBusyPeriods`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BusyPeriods {
    pub periods: Vec<BusyPeriod>,
    /// To send before the portal gets the periods. `None` if they are those that it has read before.
    pub publication: Option<RecordPublication>,
}

/// A portal reads these nights from our feed, so it may repeat them in its own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = Access::services(&["reservations"]))]
pub struct RecordPublication {
    pub hotel: HotelId,
    pub feed: FeedId,
    pub nights: NightSet,
}

/// Nights on which a room cannot be sold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BusyPeriod {
    pub from: Date,
    /// The day after the last night.
    pub until: Date,
    /// `None`: the room is out of order or closed by a portal, or its type is closed or sold out.
    pub reservation: Option<ReservationId>,
}
