//! Records the changes of calendars, and undoes them.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{
    CALENDAR_CHANGES_KEPT, CalendarChange, CalendarEdit, Nights, RecordedChange, Refusal, SetCalendar,
    UndoCalendarChange,
};
use domain::{Date, Days, HotelId};

use super::calendar::Calendar;
use super::set_calendar;
use crate::Turn;
use crate::frame::clock;
use crate::inventory::trees::{CALENDAR_CHANGES, CalendarChangeRow, LAST_CALENDAR_CHANGE, REPLACED_NIGHTS};

/// The number of edits per row of [`REPLACED_NIGHTS`]. Rows are kept to a few kilobytes, because the store
/// reads a row together with its neighbours.
const EDITS_PER_PART: usize = 32;

/// The values that a room type's edits overwrite, as one edit for each run of nights with the same values.
pub(super) fn replaced(calendar: &Calendar, edits: &[&CalendarEdit]) -> Vec<CalendarEdit> {
    let mut nights: BTreeMap<Date, CalendarChange> = BTreeMap::new();
    for (night, change) in edits.iter().flat_map(|edit| edit.each_night().map(|night| (night, &edit.change)))
    {
        let (row, index) = calendar.at(night);
        let old = nights.entry(night).or_default();
        old.rooms = old.rooms.or(change.rooms.map(|_| row.rooms(index)));
        old.stop_sell = old.stop_sell.or(change.stop_sell.map(|_| row.stop_sell(index)));
        old.min_stay = old.min_stay.or(change.min_stay.map(|_| row.min_stay(index)));
        old.closed_to_arrival =
            old.closed_to_arrival.or(change.closed_to_arrival.map(|_| row.closed_to_arrival(index)));
        old.closed_to_departure =
            old.closed_to_departure.or(change.closed_to_departure.map(|_| row.closed_to_departure(index)));
        for (plan, _) in &change.restrictions {
            if old.restrictions.iter().all(|(known, _)| known != plan) {
                old.restrictions.push((*plan, row.plan_restrictions(*plan, index).into()));
            }
        }
        for (plan, _) in &change.prices {
            if old.prices.iter().all(|(known, _)| known != plan) {
                old.prices.push((*plan, row.price(*plan, index)));
            }
        }
    }
    let mut runs: Vec<CalendarEdit> = Vec::new();
    for (night, change) in nights {
        match runs.last_mut() {
            Some(run) if run.change == change && run.nights.to.plus_days(1) == night => run.nights.to = night,
            _ => runs.push(CalendarEdit {
                room_type: calendar.room_type(),
                nights: Nights { from: night, to: night },
                weekdays: Days::ALL.weekdays,
                change,
            }),
        }
    }
    runs
}

/// The version of a hotel's calendars, from that of the hotel and its row of [`LAST_CALENDAR_CHANGE`]. Each term only grows.
pub(super) fn version(hotel_version: u32, counts: Option<(u32, u32)>) -> u32 {
    let (changes, undone) = counts.unwrap_or_default();
    hotel_version.wrapping_add(changes).wrapping_add(undone)
}

/// Records a change by staff or a client. The request must have at least one edit.
pub(super) fn record(turn: &mut Turn<'_>, request: SetCalendar, replaced: Vec<CalendarEdit>) {
    let SetCalendar { hotel, edits, .. } = request;
    let (last, undone) = turn.get(&LAST_CALENDAR_CHANGE, &hotel).unwrap_or_default();
    let number = last + 1;
    let room_types: BTreeSet<_> = edits.iter().map(|edit| edit.room_type).collect();
    let change = RecordedChange {
        number,
        at: clock::now(turn, hotel),
        by: turn.caller().effective_subject().to_owned(),
        nights: edits.iter().map(|edit| edit.nights).fold(edits[0].nights, Nights::span),
        edits: if edits.len() == room_types.len() { edits } else { Vec::new() },
        room_types: room_types.into_iter().collect(),
        undone: false,
    };
    turn.put(&LAST_CALENDAR_CHANGE, &hotel, &(number, undone));
    let mut parts = 0;
    for part in replaced.chunks(EDITS_PER_PART) {
        turn.put(&REPLACED_NIGHTS, &(hotel, number, parts), &part.to_vec());
        parts += 1;
    }
    turn.put(&CALENDAR_CHANGES, &(hotel, number), &CalendarChangeRow { change, parts });
    // Numbers begin at 1.
    let old = number.saturating_sub(CALENDAR_CHANGES_KEPT);
    if let Some(row) = turn.get(&CALENDAR_CHANGES, &(hotel, old)) {
        turn.remove(&CALENDAR_CHANGES, &(hotel, old));
        remove_replaced(turn, hotel, old, row.parts);
    }
}

fn remove_replaced(turn: &mut Turn<'_>, hotel: HotelId, number: u32, parts: u32) {
    for part in 0..parts {
        turn.remove(&REPLACED_NIGHTS, &(hotel, number, part));
    }
}

#[group::handler]
fn undo(turn: &mut Turn<'_>, request: &UndoCalendarChange) -> Result<(), Refusal> {
    let UndoCalendarChange { hotel, number } = *request;
    let CalendarChangeRow { change, parts } =
        turn.get(&CALENDAR_CHANGES, &(hotel, number)).ok_or(Refusal::NoSuchChange)?;
    if change.undone {
        return Ok(());
    }
    if let Some(later) = later_change(turn, hotel, &change) {
        return Err(Refusal::ChangedLater { number: later });
    }
    let replaced = turn.scan(&REPLACED_NIGHTS, &(hotel, number), parts as usize);
    let edits = replaced.into_iter().flat_map(|(_, edits)| edits).collect();
    set_calendar::apply(turn, &SetCalendar { allows_zero_price: true, ..SetCalendar::new(hotel, edits) })?;
    let (last, undone) = turn.get(&LAST_CALENDAR_CHANGE, &hotel).unwrap_or_default();
    turn.put(&LAST_CALENDAR_CHANGE, &hotel, &(last, undone + 1));
    remove_replaced(turn, hotel, number, parts);
    let change = RecordedChange { undone: true, ..change };
    turn.put(&CALENDAR_CHANGES, &(hotel, number), &CalendarChangeRow { change, parts: 0 });
    Ok(())
}

/// A later change of the same nights that was not undone.
fn later_change(turn: &Turn<'_>, hotel: HotelId, change: &RecordedChange) -> Option<u32> {
    let after = (hotel, change.number);
    let later = turn.scan_after(&CALENDAR_CHANGES, &(hotel,), &after, CALENDAR_CHANGES_KEPT as usize);
    let concerns = |other: &RecordedChange| {
        !other.undone
            && other.room_types.iter().any(|room_type| change.room_types.contains(room_type))
            && other.nights.from <= change.nights.to
            && change.nights.from <= other.nights.to
    };
    later.into_iter().rev().map(|(_, row)| row.change).find(concerns).map(|other| other.number)
}
