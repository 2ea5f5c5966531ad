//! The trees and indexes of `inventory`: key, value and meaning.

use contracts::reservations::{CalendarEdit, RecordedChange};
use domain::{Date, HotelId, RoomTypeId};
use group::Tree;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::inventory::chunk::Chunk;

group::trees!(
    /// 32 nights of a room type, by the day number divided by 32. An absent row has no restrictions, and no rooms are taken.
    /// The rooms taken are not a counter, because they add up several trees, and a hold reads them in one row with the prices.
    pub(crate) const CALENDAR: Tree<(RoomTypeId, i32), Chunk> =
        Tree::new(34, "calendar").by_slot(|(room_type, _)| room_type.slot());

    /// The latest changes of a hotel's calendar, by their number.
    pub(crate) const CALENDAR_CHANGES: Tree<(HotelId, u32), CalendarChangeRow> =
        Tree::new(49, "changes of calendars").by_slot(|(hotel, _)| hotel.slot()).finished();

    /// The values that those changes overwrote, in numbered parts. They can run to megabytes, and only an undo
    /// reads them.
    pub(crate) const REPLACED_NIGHTS: Tree<(HotelId, u32, u32), Vec<CalendarEdit>> =
        Tree::new(233, "replaced nights").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// The number of the last change of a hotel's calendar, and the number of changes that were undone.
    /// Not an index, because it also counts the changes that were removed.
    pub(crate) const LAST_CALENDAR_CHANGE: Tree<HotelId, (u32, u32)> =
        Tree::new(50, "last changes of calendars").by_slot(|hotel| hotel.slot());

    /// The hotels whose ARI `channels` watches.
    pub(crate) const ARI_WATCHES: Tree<HotelId, AriWatch> =
        Tree::new(227, "watches of ARI").by_slot(|hotel| hotel.slot());
);

/// See [`CALENDAR_CHANGES`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CalendarChangeRow {
    pub change: RecordedChange,
    /// The number of its rows in [`REPLACED_NIGHTS`].
    pub parts: u32,
}

/// See [`ARI_WATCHES`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AriWatch {
    /// The hotel's date when all nights were last reported.
    pub today: Option<Date>,
    /// The server's time of the next [`Timer::Midnight`].
    pub wakes_at: Timestamp,
}
