//! Keeps [`Room::closed`] and the inventory consistent with a room's closures, stays and outages, so that
//! each night counts once.
//!
//! A closure takes its room even if the room type is sold out, so the night stays closed when a hold expires
//! or a block shrinks.

use contracts::reservations::{Closure, NightSet, Nights, Room, RoomNights, Source};
use domain::{Date, HotelId, RoomId};
use group::View;

use crate::Turn;
use crate::chart::segments::Row;
use crate::chart::{chart_changes, segments};
use crate::frame::clock;
use crate::inventory::calendar::Calendar;
use crate::inventory::room_nights;
use crate::records::feed::FeedState;
use crate::records::{FEEDS, RESERVATIONS, ROOMS};

pub(crate) fn feeds_in_turn(turn: &Turn<'_>, room: &Room) -> Vec<FeedState> {
    room.feeds.iter().filter_map(|feed| turn.get(&FEEDS, &(room.hotel, *feed))).collect()
}

pub(crate) fn feeds_in_view(view: &View<'_>, room: &Room) -> Vec<FeedState> {
    room.feeds.iter().filter_map(|feed| view.get(&FEEDS, &(room.hotel, *feed))).collect()
}

/// The nights that any of these feeds has closed.
pub(crate) fn closed_by_feeds<'a>(feeds: impl IntoIterator<Item = &'a FeedState>) -> NightSet {
    feeds.into_iter().flat_map(|feed| feed.nights.closed.periods()).copied().collect()
}

/// The nights on which the portal of a reservation has closed a room.
pub(crate) fn closed_by_source(turn: &Turn<'_>, room: &Room, source: &Source) -> NightSet {
    closed_by_feeds(feeds_in_turn(turn, room).iter().filter(|feed| feed.is_source(source)))
}

/// The nights on which a room has one of these stays, or an outage.
pub(crate) fn occupied(room: &Room, rows: &[Row]) -> NightSet {
    let stays = rows.iter().filter(|(_, segment)| segment.room == Some(room.id)).map(segments::nights);
    stays.chain(room.outages.iter().map(|outage| outage.nights)).collect()
}

pub(super) fn occupied_within(turn: &Turn<'_>, room: &Room, nights: Nights) -> NightSet {
    let stays = segments::in_room(turn, (room.room_type, room.id), nights.from, nights.to.plus_days(1));
    occupied(room, &stays).within(nights)
}

/// The inventory that these nights of a room take.
pub(crate) fn taken_by(room: &Room, nights: impl Iterator<Item = Date>) -> RoomNights {
    nights.map(|night| ((room.room_type, night), 1)).collect()
}

/// Recalculates a stored room's closed nights, their inventory and its vacancies, for `nights` or, with `None`,
/// for all nights.
pub(crate) fn recount(turn: &mut Turn<'_>, hotel: HotelId, room: RoomId, nights: Option<&NightSet>) {
    let Some(mut room) = turn.get(&ROOMS, &(hotel, room)) else { return };
    let part = |all: &NightSet| nights.map_or_else(|| all.clone(), |nights| nights.intersection(all));
    let before = part(&room.closed);
    let mut after = part(&closed_by_feeds(&feeds_in_turn(turn, &room)));
    if let Some(span) = after.span() {
        after = after.without(&occupied_within(turn, &room, span));
    }
    if before != after {
        let now = clock::now(turn, hotel);
        let [old, new] = [&before, &after].map(|nights| taken_by(&room, nights.each()));
        room_nights::replace(turn, hotel, &old, &new, now);
        room_nights::mark_overbooked(turn, &taken_by(&room, after.without(&before).each()), Date(0));
        room.closed = room.closed.without(&before).union(&after);
        chart_changes::put_room(turn, &room);
    }
    super::vacancies::update(turn, &room, nights.and_then(NightSet::span));
}

/// Recounts closures after stays have entered or left the rooms of these rows.
pub(super) fn recount_after_moves(turn: &mut Turn<'_>, hotel: HotelId, rows: &[Row]) {
    for row in rows {
        if let Some(room) = row.1.room {
            recount(turn, hotel, room, Some(&NightSet::of(vec![segments::nights(row)])));
        }
    }
}

/// Decides whether a stay belongs in a closed room.
pub(super) type Claim = fn(&Turn<'_>, &Room, &Row) -> bool;

/// Whether the closure is this same booking, which has also arrived through an import or a channel manager.
pub(super) fn is_same_booking(turn: &Turn<'_>, room: &Room, row @ ((.., id, _), _): &Row) -> bool {
    let closed = turn
        .get(&RESERVATIONS, id)
        .map(|reservation| closed_by_source(turn, room, &reservation.origin.source));
    closed.is_some_and(|closed| segments::nights(row).each().all(|night| closed.contains(night)))
}

/// Whether the closure took a room that was already held or sold.
pub(super) fn has_displaced(turn: &Turn<'_>, room: &Room, row: &Row) -> bool {
    let nights = segments::nights(row);
    let own = room_nights::inventory(turn, room.room_type);
    let calendar = Calendar::in_turn(turn, room.room_type, nights.from, nights.to);
    nights.each().filter(|night| room.closed.contains(*night)).any(|night| {
        let (chunk, index) = calendar.at(night);
        chunk.taken(index) > own.limit(chunk.rooms(index))
    })
}

/// A room that is free for a stay apart from closures, and for which `claim` holds.
pub(super) fn claimed_room(turn: &Turn<'_>, rooms: &[Room], row: &Row, claim: Claim) -> Option<RoomId> {
    let nights = segments::nights(row);
    let mut closed = rooms.iter().filter(|room| !room.closed.within(nights).is_empty());
    closed
        .find(|room| claim(turn, room, row) && occupied_within(turn, room, nights).is_empty())
        .map(|room| room.id)
}

/// The periods of `closed` that have one of these nights.
pub(crate) fn listed(feed: &FeedState, closed: &NightSet, nights: Nights) -> Vec<Closure> {
    let periods =
        closed.periods().iter().filter(|period| period.to >= nights.from && period.from <= nights.to);
    periods
        .map(|&nights| Closure { room: feed.room, feed: feed.id, channel: feed.channel.clone(), nights })
        .collect()
}

/// A room's closures on the tape chart. A night that several portals have closed is shown for the one that
/// closed it first.
pub(super) fn on_chart(view: &View<'_>, room: &Room, nights: Nights) -> Vec<Closure> {
    let feeds = feeds_in_view(view, room);
    let certain: Vec<_> =
        feeds.iter().map(|feed| feed.nights.closed.without(&feed.nights.doubtful)).collect();
    let owner = |night| {
        let first = certain.iter().position(|closed| closed.contains(night));
        first.or_else(|| feeds.iter().position(|feed| feed.nights.closed.contains(night)))
    };
    let of_feed = |(index, feed)| {
        listed(feed, &room.closed.each().filter(|night| owner(*night) == Some(index)).collect(), nights)
    };
    feeds.iter().enumerate().flat_map(of_feed).collect()
}
