//! Records the changes of calendars, and undoes them.

use contracts::HotelTask;
use contracts::reservations::{
    CALENDAR_CHANGES_KEPT, CalendarChange, Nights, RecordedChange, Refusal, SetCalendar, UndoCalendarChange,
};
use domain::HotelId;
use group::Turn;

use super::calendar::Calendar;
use super::set_calendar;
use super::set_calendar::each;
use crate::state::{CALENDAR_CHANGES, CalendarChangeRow, LAST_CALENDAR_CHANGE};
use crate::{Reservations, access, clock};

/// The values that a change replaces, for each group of consecutive nights that have the same.
pub(crate) fn replaced(
    calendar: &Calendar,
    nights: Nights,
    change: &CalendarChange,
) -> Vec<(Nights, CalendarChange)> {
    let mut groups: Vec<(Nights, CalendarChange)> = Vec::new();
    for night in each(nights) {
        let (row, index) = calendar.at(night);
        let before = CalendarChange {
            rooms: change.rooms.map(|_| row.rooms(index)),
            prices: change.prices.iter().map(|(plan, _)| (*plan, row.price(*plan, index))).collect(),
            stop_sell: change.stop_sell.map(|_| row.stop_sell(index)),
            min_stay: change.min_stay.map(|_| row.min_stay(index)),
            closed_to_arrival: change.closed_to_arrival.map(|_| row.closed_to_arrival(index)),
            closed_to_departure: change.closed_to_departure.map(|_| row.closed_to_departure(index)),
        };
        match groups.last_mut() {
            Some((nights, same)) if *same == before => nights.to = night,
            _ => groups.push((Nights { from: night, to: night }, before)),
        }
    }
    groups
}

/// Records a change that staff or a client has made.
pub(crate) fn record(
    turn: &mut Turn<'_, Reservations>,
    request: &SetCalendar,
    replaced: Vec<(Nights, CalendarChange)>,
) {
    let hotel = request.hotel;
    let number = turn.get(&LAST_CALENDAR_CHANGE, &hotel).unwrap_or(0) + 1;
    let change = RecordedChange {
        number,
        at: clock::now(turn, hotel),
        by: turn.caller().effective_subject().to_owned(),
        room_type: request.room_type,
        nights: request.nights,
        change: request.change.clone(),
        undone: false,
    };
    turn.put(&LAST_CALENDAR_CHANGE, &hotel, &number);
    turn.put(&CALENDAR_CHANGES, &(hotel, number), &CalendarChangeRow { change, replaced });
    if let Some(old) = number.checked_sub(CALENDAR_CHANGES_KEPT) {
        turn.remove(&CALENDAR_CHANGES, &(hotel, old));
    }
}

pub(crate) fn undo(turn: &mut Turn<'_, Reservations>, request: &UndoCalendarChange) -> Result<(), Refusal> {
    let UndoCalendarChange { hotel, number } = *request;
    access::require(turn.caller(), hotel, HotelTask::Rates)?;
    let row = turn.get(&CALENDAR_CHANGES, &(hotel, number)).ok_or(Refusal::NoSuchChange)?;
    if row.change.undone {
        return Ok(());
    }
    if let Some(later) = later_change(turn, hotel, &row.change) {
        return Err(Refusal::ChangedLater { number: later });
    }
    let room_type = row.change.room_type;
    let back = |(nights, change): &(Nights, CalendarChange)| SetCalendar {
        hotel,
        room_type,
        nights: *nights,
        change: change.clone(),
    };
    let requests: Vec<SetCalendar> = row.replaced.iter().map(back).collect();
    for request in &requests {
        set_calendar::check(turn, request)?;
    }
    // No writes above this line, no refusals below it.
    for request in &requests {
        set_calendar::write(turn, request);
    }
    let change = RecordedChange { undone: true, ..row.change };
    turn.put(&CALENDAR_CHANGES, &(hotel, number), &CalendarChangeRow { change, ..row });
    Ok(())
}

/// A later change of the same nights that was not undone.
fn later_change(turn: &Turn<'_, Reservations>, hotel: HotelId, change: &RecordedChange) -> Option<u32> {
    let after = (hotel, change.number);
    let later = turn.scan_after(&CALENDAR_CHANGES, &(hotel,), &after, CALENDAR_CHANGES_KEPT as usize);
    let concerns = |other: &RecordedChange| {
        !other.undone
            && other.room_type == change.room_type
            && other.nights.from <= change.nights.to
            && change.nights.from <= other.nights.to
    };
    later.into_iter().rev().map(|(_, row)| row.change).find(concerns).map(|other| other.number)
}
