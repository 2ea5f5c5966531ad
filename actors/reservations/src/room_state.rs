//! The rows that find one room, or its stays, without reading the other rooms.

use std::collections::BTreeSet;

use contracts::reservations::{NUMBERED_ROOMS_MAX, NightSet, Room, StayStatus};
use domain::text::lower_case;
use domain::{Date, HotelId, ReservationId, RoomId, RoomTypeId};
use group::{Counter, Index, Tree, View};
use serde::{Deserialize, Serialize};

use crate::Turn;
use crate::rooms::{segments, vacancies};
use crate::state::{RESERVATIONS, ROOMS, Segment};

group::trees!(
    /// The [`SEGMENTS`](crate::indexes::SEGMENTS) by room. Stays that wait for one are under [`NO_ROOM`].
    pub(crate) const ROOM_SEGMENTS: Index<RoomSegmentKey, Segment> = Index::new(
        199,
        "segments of stays by room",
        &RESERVATIONS.entries(|_, found| {
            segments::of_reservation(found).into_iter().filter_map(
                |((room_type, until, id, stay), segment)| {
                    let room = segment.room.or((segment.status != StayStatus::Departed).then_some(NO_ROOM))?;
                    Some(((room_type, room, until, id, stay), segment))
                },
            )
        }),
    )
    .finished_if(|segment| segment.status == StayStatus::Departed);

    /// The rooms by their number in lower case.
    pub(crate) const ROOM_NUMBERS: Index<(HotelId, String), RoomId> = Index::new(
        200,
        "rooms by number",
        &ROOMS.entries(|&(hotel, id), room| [((hotel, lower_case(&room.number)), id)]),
    );

    /// How many numbered rooms a room type has.
    pub(crate) const ROOM_COUNTS: Counter<(HotelId, RoomTypeId)> = Index::counter(
        201,
        "counts of rooms",
        &ROOMS.entries(|&(hotel, _), room| [((hotel, room.room_type), 1_u64)]),
    );

    /// The rooms with an outage or a closure, by the last such night.
    pub(crate) const CLOSED_ROOMS: Index<(HotelId, Date, RoomId)> = Index::new(
        202,
        "closed rooms",
        &ROOMS.keys(|&(hotel, id), room| {
            let periods = room.outages.iter().map(|outage| &outage.nights).chain(room.closed.periods());
            Some((hotel, periods.map(|nights| nights.to).max()?, id))
        }),
    );

    /// The number of open faults of each room that has any.
    pub(crate) const FAULTY_ROOMS: Index<(HotelId, RoomId), u32> = Index::new(
        223,
        "rooms with faults",
        &ROOMS.entries(|&key, room| (!room.faults.is_empty()).then_some((key, room.faults.len() as u32))),
    );

    /// The nights on which a room has a stay, an outage or a closure.
    /// Not an index, because it joins the room and many reservations.
    pub(crate) const TAKEN_NIGHTS: Tree<(HotelId, RoomId), TakenNights> =
        Tree::new(203, "taken nights of rooms").by_slot(|(hotel, _)| hotel.slot());

    /// The free periods between the [`TAKEN_NIGHTS`], in the order in which [`vacancies`] prefers them.
    pub(crate) const VACANCIES: Index<VacancyKey, RoomId> = Index::new(
        204,
        "vacancies of rooms",
        &TAKEN_NIGHTS.entries(|&(_, room), taken| vacancies::between(room, taken)),
    );
);

/// No room has this id.
pub(crate) const NO_ROOM: RoomId = RoomId(0);

/// A [`SegmentKey`](crate::state::SegmentKey) with the room after the room type.
pub(crate) type RoomSegmentKey = (RoomTypeId, RoomId, Date, ReservationId, u16);

/// The room type, the first night's [rank](vacancies::rank), the day after the last night, and [`TakenNights::order`].
pub(crate) type VacancyKey = (RoomTypeId, i32, Date, String, u64, String);

/// See [`TAKEN_NIGHTS`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TakenNights {
    pub room_type: RoomTypeId,
    /// [`Room::sort_key`].
    pub order: (String, u64, String),
    /// Earlier nights are left out.
    pub since: Date,
    pub nights: NightSet,
}

/// The rooms that have an outage or a closure on this night or a later one.
pub(crate) fn closed_from(turn: &Turn<'_>, hotel: HotelId, night: Date) -> Vec<Room> {
    let rows = turn.scan_after(&CLOSED_ROOMS, &(hotel,), &(hotel, night, NO_ROOM), NUMBERED_ROOMS_MAX);
    rows.into_iter().filter_map(|((.., room), ())| turn.get(&ROOMS, &(hotel, room))).collect()
}

/// [`closed_from`], in a query.
pub(crate) fn closed_from_in_view(view: &View<'_>, hotel: HotelId, night: Date) -> Vec<Room> {
    let rows = view.scan_after(&CLOSED_ROOMS, &(hotel,), &(hotel, night, NO_ROOM), false);
    rows.filter_map(|((.., room), ())| view.get(&ROOMS, &(hotel, room))).collect()
}

/// The room types that have numbered rooms.
pub(crate) fn numbered_types(view: &View<'_>, hotel: HotelId) -> BTreeSet<RoomTypeId> {
    view.scan(&ROOM_COUNTS, &(hotel,)).map(|((_, room_type), _)| room_type).collect()
}
