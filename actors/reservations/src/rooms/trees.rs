//! The trees and indexes of `rooms`: key, value and meaning.

use std::collections::BTreeSet;

use contracts::reservations::{NightSet, Reservation, Stay, StayStatus};
use domain::text::lower_case;
use domain::{Date, HotelId, ReservationId, RoomId, RoomTypeId};
use group::{Counter, Index, Tree, View};
use serde::{Deserialize, Serialize};

use crate::chart::segments;
use crate::records::{RESERVATIONS, ROOMS};
use crate::rooms::vacancies;

group::trees!(
    /// A hotel's stays that have been confirmed, by status. In-house and departed stays are then sorted by their last day, and all
    /// others by check-in date.
    pub(crate) const STAYS: Index<StayKey, StayRow> =
        Index::new(110, "stays by status", &RESERVATIONS.entries(|_, reservation| stays(reservation)))
            .finished_if(|row| !matches!(row.status, StayStatus::Expected | StayStatus::InHouse));

    /// The [`SEGMENTS`] of the stays in house: the room, the reservation, the number of the stay, and the day after the last night
    /// in this room.
    pub(crate) const OCCUPIED_ROOMS: Index<(RoomId, ReservationId, u16, Date)> = Index::new(
        111,
        "stays in house by room",
        &RESERVATIONS.keys(|_, reservation| {
            segments::of_reservation(reservation).into_iter().filter_map(|((_, until, id, stay), segment)| {
                Some((segment.room.filter(|_| segment.status == StayStatus::InHouse)?, id, stay, until))
            })
        }),
    );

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

/// The hotel, the status, the date, the reservation, and the number of the stay.
pub(crate) type StayKey = (HotelId, u8, Date, ReservationId, u16);

/// See [`STAYS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StayRow {
    pub status: StayStatus,
    pub check_in: Date,
    /// For a day use, this is the day of arrival.
    pub last_day: Date,
}

fn stays(reservation: &Reservation) -> Vec<(StayKey, StayRow)> {
    let entry = |(stay, status): (&Stay, StayStatus)| {
        let check_in = stay.check_in();
        let last_day = reservation.last_day_of(stay);
        let date =
            if matches!(status, StayStatus::InHouse | StayStatus::Departed) { last_day } else { check_in };
        (
            (reservation.hotel, status as u8, date, reservation.id, stay.number),
            StayRow { status, check_in, last_day },
        )
    };
    if reservation.was_confirmed() { reservation.all_stays().map(entry).collect() } else { Vec::new() }
}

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

/// The room types that have numbered rooms.
pub(crate) fn numbered_types(view: &View<'_>, hotel: HotelId) -> BTreeSet<RoomTypeId> {
    view.scan(&ROOM_COUNTS, &(hotel,)).map(|((_, room_type), _)| room_type).collect()
}
