//! The figures of each day of a period: frozen for those that are closed, and as they are booked for the others.

use contracts::reservations::{Figures, Measure, Nights, Room};
use domain::{Date, Hotel, RoomTypeId};
use group::View;

use super::state::{CLOSED_DAYS, OPEN_DAYS, PAST_DAYS};
use super::{Books, first_pick_up_day};
use crate::frame::clock;
use crate::inventory::calendar::Calendar;
use crate::records::closed_from_in_view;

/// One for each date, with the statistics of imports and with corrections. Each [`Measure::PickUp`] in them counts.
pub(crate) fn of_period(view: &View<'_>, hotel: &Hotel, period: Nights) -> Vec<(Date, Figures)> {
    let books = Books::in_view(view, hotel);
    let recent = first_pick_up_day(clock::now_in(view, hotel.id));
    let mut days = Vec::new();
    for date in period.each() {
        let key = books.day_key(date);
        let mut figures;
        if date < books.sealing.date {
            figures = view.get(&CLOSED_DAYS, &key).map(|day| day.figures).unwrap_or_default();
            // They are added below.
            figures.0.retain(|measure, _| !matches!(measure, Measure::Correction { .. }));
            for &(room_type, rooms) in books.rooms_before.iter().filter(|_| date < books.first_day) {
                figures.add(Measure::RoomsAvailable { room_type }, rooms.into());
            }
        } else {
            figures = view.get(&OPEN_DAYS, &key).unwrap_or_default();
            figures.0.retain(|measure, _| !matches!(measure, Measure::PickUp { day } if *day < recent));
        }
        if date <= books.open_day {
            figures.add_all(view.get(&PAST_DAYS, &key).unwrap_or_default());
        }
        days.push((date, figures));
    }
    let sealed = days.partition_point(|(date, _)| *date < books.sealing.date);
    if let Some(&(from, _)) = days.get(sealed) {
        let rooms = closed_from_in_view(view, hotel.id, from);
        add_rooms(&mut days[sealed..], hotel, &rooms, &|room_type| {
            Calendar::in_view(view, room_type, from, period.to)
        });
    }
    days
}

/// Adds the rooms that are available, and those that are out of order or closed by a portal. `calendar` returns one that has these days.
pub(super) fn add_rooms(
    days: &mut [(Date, Figures)],
    hotel: &Hotel,
    rooms: &[Room],
    calendar: &dyn Fn(RoomTypeId) -> Calendar,
) {
    for room_type in &hotel.room_types {
        let calendar = calendar(room_type.id);
        let rooms: Vec<_> = rooms.iter().filter(|room| room.room_type == room_type.id).collect();
        for (night, figures) in &mut *days {
            let (chunk, index) = calendar.at(*night);
            // The rooms of a type that is off sale count as far as they are taken.
            let all = if room_type.active {
                chunk.rooms(index).unwrap_or(room_type.rooms)
            } else {
                chunk.taken(index)
            };
            let closed = rooms
                .iter()
                .filter(|room| room.outage_on(*night).is_some() || room.closed.contains(*night))
                .count() as u32;
            figures
                .add(Measure::RoomsAvailable { room_type: room_type.id }, all.saturating_sub(closed).into());
            figures.add(Measure::RoomsClosed { room_type: room_type.id }, closed.into());
        }
    }
}
