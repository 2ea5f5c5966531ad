//! Records which rows and nights of the tape chart each write affects, so that an open chart reads only those again.
//!
//! For example, a stay on 3 and 4 May moves from room 1 to room 2. That is change 41, with two parts: each room on these
//! nights. A chart of May at change 40 gets both rooms, and a chart of June gets only the new revision.

use std::collections::BTreeMap;

use contracts::reservations::{Block, Nights, Reservation, Room, StayStatus};
use domain::{Date, HotelId};

use crate::Turn;
use crate::chart::segments;
use crate::chart::segments::Row;
use crate::chart::trees::{CHART_CHANGES, CHART_REVISIONS, ChartChange, ChartPart, ChartRevision};
use crate::records::feed::FeedState;
use crate::records::{FEEDS, ROOMS};

/// The number of rows of [`CHART_CHANGES`] for each hotel.
pub(crate) const CHANGES_KEPT: u64 = 256;

/// The maximum number of parts in a change and in an update. Any more count as the whole chart.
pub(crate) const PARTS_MAX: usize = 100;

/// For a change that shows on any dates, such as a room's condition.
const ALL_NIGHTS: Nights = Nights { from: Date(i32::MIN), to: Date(i32::MAX) };

/// Whether the hotel has ever had a numbered room.
pub(crate) fn has_rooms(turn: &Turn<'_>, hotel: HotelId) -> bool {
    turn.get(&CHART_REVISIONS, &hotel).is_some_and(|revision| revision.has_rooms)
}

/// Records a change of a reservation. All its bars change, because each has its version.
pub(crate) fn reservation_changed(turn: &mut Turn<'_>, before: Option<&Reservation>, after: &Reservation) {
    let old = before.map(bars).unwrap_or_default();
    let new = bars(after);
    let part = |row @ ((room_type, ..), segment): &Row| {
        // The condition of a room follows from the nights that guests have spent in it.
        let is_in_both = || old.contains(row) && new.contains(row);
        let changes_condition = segment.status != StayStatus::Expected && !is_in_both();
        match segment.room {
            Some(room) if changes_condition => (ChartPart::Room(*room_type, room), ALL_NIGHTS),
            Some(room) => (ChartPart::Room(*room_type, room), segments::nights(row)),
            None => (ChartPart::Lanes(*room_type), segments::nights(row)),
        }
    };
    record(turn, after.hotel, old.iter().chain(&new).map(part).collect());
}

/// The rows of a reservation on the chart. An open option is shown without rooms, and any other hold is not shown.
pub(crate) fn bars(reservation: &Reservation) -> Vec<Row> {
    if reservation.open_option().is_none() {
        return segments::of_reservation(reservation);
    }
    let mut rows = segments::of_stays(reservation);
    for (_, segment) in &mut rows {
        segment.room = None;
    }
    rows
}

/// Writes a room.
pub(crate) fn put_room(turn: &mut Turn<'_>, room: &Room) {
    let key = (room.hotel, room.id);
    let before = turn.get(&ROOMS, &key);
    turn.put(&ROOMS, &key, room);
    let Some(before) = before.filter(|old| old.number == room.number && old.room_type == room.room_type)
    else {
        return rooms_changed(turn, room.hotel);
    };
    let part = ChartPart::Room(room.room_type, room.id);
    let outages = before.outages.iter().chain(&room.outages);
    let changed = outages.filter(|one| !(before.outages.contains(one) && room.outages.contains(one)));
    let mut parts: Vec<_> = changed.map(|outage| (part, outage.nights)).collect();
    let shown = |one: &Room| (one.condition, one.condition_set.date, one.closed.clone(), one.feeds.clone());
    if shown(&before) != shown(room) {
        parts.push((part, ALL_NIGHTS));
    }
    record(turn, room.hotel, parts);
}

/// Writes a feed of a room. The bar of a closure depends on the periods around it, so a change counts for all nights.
pub(crate) fn put_feed(turn: &mut Turn<'_>, room: &Room, feed: &FeedState) {
    let key = (room.hotel, feed.id);
    let shown =
        |one: &FeedState| (one.channel.clone(), one.nights.closed.clone(), one.nights.doubtful.clone());
    if turn.get(&FEEDS, &key).as_ref().map(shown) != Some(shown(feed)) {
        record(turn, room.hotel, vec![(ChartPart::Room(room.room_type, room.id), ALL_NIGHTS)]);
    }
    turn.put(&FEEDS, &key, feed);
}

/// Records a change of a block's details or of its pick-up.
pub(crate) fn block_changed(turn: &mut Turn<'_>, before: Option<&Block>, after: &Block) {
    let lines = before.into_iter().chain([after]).flat_map(|block| &block.details.rooms);
    let parts = lines.map(|line| {
        (ChartPart::Lanes(line.room_type), Nights { from: line.check_in, to: line.check_out.plus_days(-1) })
    });
    record(turn, after.hotel, parts.collect());
}

/// Records that a room was added, renamed or removed, or has another type. That changes the order of the rows.
pub(crate) fn rooms_changed(turn: &mut Turn<'_>, hotel: HotelId) {
    let revision = turn.get(&CHART_REVISIONS, &hotel).unwrap_or_default();
    turn.put(&CHART_REVISIONS, &hotel, &ChartRevision { has_rooms: true, ..revision });
    record(turn, hotel, vec![(ChartPart::All, ALL_NIGHTS)]);
}

fn record(turn: &mut Turn<'_>, hotel: HotelId, parts: Vec<(ChartPart, Nights)>) {
    let Some(span) = parts.iter().map(|(_, nights)| *nights).reduce(Nights::span) else { return };
    let mut merged: BTreeMap<ChartPart, Nights> = BTreeMap::new();
    for (part, nights) in parts {
        merged.entry(part).and_modify(|known| *known = known.span(nights)).or_insert(nights);
    }
    let parts =
        if merged.len() > PARTS_MAX { vec![(ChartPart::All, span)] } else { merged.into_iter().collect() };
    let mut revision = turn.get(&CHART_REVISIONS, &hotel).unwrap_or_default();
    revision.number += 1;
    turn.put(&CHART_REVISIONS, &hotel, &revision);
    let change = ChartChange { at: turn.now(), parts };
    turn.put(&CHART_CHANGES, &key_of(hotel, revision.number), &change);
}

pub(crate) const fn key_of(hotel: HotelId, number: u64) -> (HotelId, u8) {
    (hotel, (number % CHANGES_KEPT) as u8)
}
