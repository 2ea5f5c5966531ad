//! The history of a hotel's calendar changes, and undoing them.

use domain::{HotelId, RoomTypeId};
use protocol::{Request, Timestamp};
use serde::{Deserialize, Serialize};

use super::{CalendarEdit, Nights};

/// The number of changes that are kept for each hotel.
pub const CALENDAR_CHANGES_KEPT: u32 = 200;

/// Reads the latest changes of a hotel's calendar, the newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<RecordedChange>, at = self.hotel, access = crate::any_of!(RATES_READ))]
pub struct ListCalendarChanges {
    pub hotel: HotelId,
    /// At most [`CALENDAR_CHANGES_KEPT`].
    pub limit: u32,
}

/// An entry in the calendar's history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedChange {
    /// Sequential for each hotel, from 1.
    pub number: u32,
    pub at: Timestamp,
    /// The user or client that made it.
    pub by: String,
    pub room_types: Vec<RoomTypeId>,
    /// From the first night that it changed to the last.
    pub nights: Nights,
    /// Its edits; empty if a room type had several.
    pub edits: Vec<CalendarEdit>,
    /// Whether it was undone.
    pub undone: bool,
}

/// Restores the previous values of the nights in a change. Refused if a later change affects any of them. A
/// retry has no effect.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), at = self.hotel, access = crate::any_of!(RATES_WRITE))]
pub struct UndoCalendarChange {
    pub hotel: HotelId,
    /// See [`RecordedChange::number`].
    pub number: u32,
}
