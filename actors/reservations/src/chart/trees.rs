//! The trees and indexes of `chart`: key, value and meaning.

use contracts::reservations::StayStatus;
use domain::{Date, HotelId, ReservationId, RoomId, RoomTypeId};
use group::{Index, Tree};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::chart::segments;
use crate::records::{NO_ROOM, RESERVATIONS};

group::trees!(
    /// The number of changes to a hotel's tape chart. Not an index, because it counts writes, not rows.
    pub(crate) const CHART_REVISIONS: Tree<HotelId, ChartRevision> =
        Tree::new(55, "revisions of tape charts").by_slot(|hotel| hotel.slot());

    /// The latest [changes](crate::chart::chart_changes) to a hotel's tape chart, by the lowest byte of their number. Each
    /// overwrites the one that is 256 changes older. Not an index, because it records writes, not rows.
    pub(crate) const CHART_CHANGES: Tree<(HotelId, u8), ChartChange> =
        Tree::new(66, "changes of tape charts").by_slot(|(hotel, _)| hotel.slot());

    /// The nights of confirmed stays, as runs of consecutive nights in one room. Keyed by the day after the last night, so that a
    /// scan for a date range starts at the first run that can overlap it.
    pub(crate) const SEGMENTS: Index<SegmentKey, Segment> = Index::new(
        54,
        "segments of stays",
        &RESERVATIONS.entries(|_, reservation| segments::of_reservation(reservation)),
    )
    .finished();

    /// The [`SEGMENTS`](crate::chart::trees::SEGMENTS) by room. Stays that wait for one are under [`NO_ROOM`].
    pub(crate) const ROOM_SEGMENTS: Index<RoomSegmentKey, Segment> = Index::new(
        199,
        "segments of stays by room",
        &RESERVATIONS.entries(|_, reservation| {
            segments::of_reservation(reservation).into_iter().filter_map(
                |((room_type, until, id, stay), segment)| {
                    let room = segment.room.or((segment.status != StayStatus::Departed).then_some(NO_ROOM))?;
                    Some(((room_type, room, until, id, stay), segment))
                },
            )
        }),
    )
    .finished_if(|segment| segment.status == StayStatus::Departed);
);

/// The room type that is occupied, the day after the last night, the reservation, and the number of the stay.
pub(crate) type SegmentKey = (RoomTypeId, Date, ReservationId, u16);

/// See [`CHART_REVISIONS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct ChartRevision {
    /// The number of the last change.
    pub number: u64,
    /// Whether the hotel has ever had a numbered room.
    pub has_rooms: bool,
}

/// See [`CHART_CHANGES`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ChartChange {
    /// The server's time. It distinguishes changes that have the same number after a restore.
    pub at: Timestamp,
    pub parts: Vec<(ChartPart, contracts::reservations::Nights)>,
}

/// The rows of a tape chart that a change affects.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum ChartPart {
    /// A room, and its type at that time.
    Room(RoomTypeId, RoomId),
    /// The rows of a room type for stays without a room, options and blocks.
    Lanes(RoomTypeId),
    All,
}

/// See [`SEGMENTS`](crate::chart::trees::SEGMENTS).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Segment {
    /// The first night.
    pub from: Date,
    pub room: Option<RoomId>,
    pub status: StayStatus,
    pub is_locked: bool,
    /// Whether this is the stay's last segment.
    pub is_last: bool,
}

impl Segment {
    /// Whether automatic assignment may give it another room.
    pub fn is_movable(&self) -> bool {
        self.status == StayStatus::Expected && !self.is_locked
    }
}

/// A [`SegmentKey`](crate::chart::trees::SegmentKey) with the room after the room type.
pub(crate) type RoomSegmentKey = (RoomTypeId, RoomId, Date, ReservationId, u16);
