//! The stays in numbered rooms: the tape chart, and moves between rooms.

use domain::{Date, HotelId, ReservationId, RoomId, RoomTypeId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::{Condition, Nights, Reservation, RoomSelection, RoomStatus, Stay, StayState};

/// The most nights of a tape chart.
pub const CHART_NIGHTS_MAX: i32 = 62;

/// Reads the rooms of a hotel with their stays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = TapeChart, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ), heavy)]
pub struct GetTapeChart {
    pub hotel: HotelId,
    pub nights: Nights,
}

/// As [`GetTapeChart`], but reads only some rows of the chart.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = TapeChart, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ), heavy)]
pub struct GetChartRows {
    pub hotel: HotelId,
    pub nights: Nights,
    /// The rooms to read with their bars and closures. Unknown ones are left out.
    pub rooms: Vec<RoomId>,
    /// The room types whose bars without a room are read.
    pub room_types: Vec<RoomTypeId>,
}

/// The reply to [`GetTapeChart`] and [`GetChartRows`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TapeChart {
    /// By number.
    pub rooms: Vec<RoomStatus>,
    /// By their first night.
    pub bars: Vec<Bar>,
    /// The rooms' [closed](super::Room::closed) nights, each attributed to one feed. They can extend beyond
    /// the chart.
    pub closures: Vec<super::Closure>,
}

/// Consecutive nights of a confirmed stay in one room, or of a stay of an open option.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
// Personal data is never logged.
#[debug("Bar({reservation:?})")]
pub struct Bar {
    pub reservation: ReservationId,
    /// The version of the reservation.
    pub version: u32,
    /// The number of the stay.
    pub stay: u16,
    pub status: super::StayStatus,
    pub guest_name: String,
    /// The type whose inventory it takes.
    pub room_type: RoomTypeId,
    /// `None` if no room is free for all its nights.
    pub room: Option<RoomId>,
    /// They can extend beyond the chart.
    pub nights: Nights,
    pub is_locked: bool,
    /// Whether the booker or the guest of this stay has an amount to pay.
    pub has_balance: bool,
    /// The last day of an open option. It gets its room when it is confirmed.
    pub option_until: Option<Date>,
    pub source: super::Source,
}

/// Reads which rows of a tape chart have changed. Read the rows afterwards, so that they are at least as new as the revision.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ChartChanges, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ))]
pub struct GetChartChanges {
    pub hotel: HotelId,
    pub nights: Nights,
    /// An earlier [`ChartChanges::revision`] for the same nights. Empty for a new chart.
    pub since: String,
}

/// The reply to [`GetChartChanges`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChartChanges {
    /// Opaque, and safe in a URL.
    pub revision: String,
    /// The business date.
    pub today: Date,
    /// The free rooms on each night, for the room types whose counts have changed. They are negative if overbooked.
    pub free: Vec<(RoomTypeId, Vec<i64>)>,
    /// The request for the changed rows. `None` if the whole chart must be read; `free` then has all room types.
    pub rows: Option<GetChartRows>,
}

/// Puts a stay into a room, and locks it there. A room of another type is an upgrade at the same price.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = crate::any_of!(DESK_WRITE))]
pub struct AssignRoom {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    /// The number of the stay.
    pub stay: u16,
    /// `None` unlocks the stay and ends its upgrade: it gets a room automatically.
    pub room: Option<RoomId>,
    /// The first night in this room. `None`: the first that is not over.
    pub from: Option<Date>,
}

/// Swaps the rooms of two stays at a hotel atomically, each as with [`AssignRoom`]. No spare room is needed.
/// The reply is the reservation of `one`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.one.reservation.slot()), access = crate::any_of!(DESK_WRITE))]
pub struct SwapRooms {
    pub one: SwappedStay,
    pub other: SwappedStay,
}

/// One side of [`SwapRooms`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SwappedStay {
    pub reservation: ReservationId,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    /// The number of the stay.
    pub stay: u16,
    /// Its new room. It is given explicitly so that a retry does not swap back.
    pub room: RoomId,
    /// The first night in this room. `None`: the first that is not over.
    pub from: Option<Date>,
}

/// A warning to show before check-in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RoomWarning<'a> {
    /// The hotel has numbered rooms, and a stay has none.
    NoRoom,
    /// The previous guests of the room with this number have not checked out.
    Occupied(&'a str),
    Dirty(&'a str),
}

impl<'a> RoomWarning<'a> {
    /// The warning about the room of a stay that is expected. `known` includes that room.
    pub fn of(room_type: RoomTypeId, room: Option<RoomId>, known: &'a RoomSelection) -> Option<Self> {
        match known.rooms.iter().find(|status| Some(status.room.id) == room) {
            None => known.numbered_types.contains(&room_type).then_some(Self::NoRoom),
            Some(status) if status.is_occupied => Some(Self::Occupied(&status.room.number)),
            Some(status) => {
                (status.condition == Condition::Dirty).then_some(Self::Dirty(&status.room.number))
            }
        }
    }
}

impl Reservation {
    /// The warnings about the rooms of the guests who are expected first. `rooms` includes them.
    pub fn room_warnings<'a>(&self, rooms: &'a RoomSelection) -> Vec<RoomWarning<'a>> {
        let expected = || self.stays.iter().filter(|stay| stay.state == StayState::Expected);
        let first = expected().map(Stay::check_in).min();
        let arriving = expected().filter(|stay| Some(stay.check_in()) == first);
        arriving.filter_map(|stay| stay.room_warning(rooms)).collect()
    }
}

impl Stay {
    /// The warning about the room of its first night. `rooms` includes it.
    pub fn room_warning<'a>(&self, rooms: &'a RoomSelection) -> Option<RoomWarning<'a>> {
        RoomWarning::of(self.nights[0].occupied_type(), self.nights[0].room, rooms)
    }
}
