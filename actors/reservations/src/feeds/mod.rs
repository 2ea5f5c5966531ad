//! Closures of individual rooms, from portals' calendar feeds (iCalendar, RFC 5545).
//!
//! `channels` fetches the feeds. [`incoming`] applies each result by the [`rules`], [`tasks`] lists the tasks
//! for staff, and [`book`] turns a closure into a stay. [`outgoing`] is a room's own feed.

pub(crate) mod book;
pub(crate) mod incoming;
pub(crate) mod outgoing;
mod publication;
mod rules;
pub(crate) mod tasks;

use std::collections::BTreeSet;

use contracts::reservations::{
    CALENDAR_NIGHTS_MAX, Closure, FeedZone, GetFeedZone, ListClosures, NightSet, Nights, Refusal, Room,
};
use domain::{Date, HotelId, RoomTypeId};
use group::View;
use protocol::Principal;

use crate::chart::segments;
use crate::chart::segments::Row;
use crate::frame::access;
use crate::hotel::queries::{business_date, hotel};
use crate::inventory::calendar::{Calendar, check_bounds};
use crate::records::feed::FeedState;
use crate::records::{FEEDS, RESERVATIONS, ROOMS};
use crate::rooms::closures;

/// The range of nights that incoming and outgoing feeds cover.
const fn horizon(today: Date) -> Nights {
    Nights { from: today, to: today.plus_days(CALENDAR_NIGHTS_MAX) }
}

#[group::handler]
fn get_zone(view: &View<'_>, request: &GetFeedZone) -> Result<FeedZone, Refusal> {
    view.get(&ROOMS, &(request.hotel, request.room)).ok_or(Refusal::NoSuchRoom)?;
    let hotel = hotel(view, request.hotel)?.hotel;
    Ok(FeedZone { today: business_date(view, &hotel), time_zone: hotel.time_zone })
}

#[group::handler]
fn list_closures(
    view: &View<'_>,
    caller: &Principal,
    request: &ListClosures,
) -> Result<Vec<Closure>, Refusal> {
    access::require_staff(caller, request.hotel)?;
    hotel(view, request.hotel)?;
    check_bounds(request.nights)?;
    let feeds: Vec<_> = match &request.rooms {
        Some(ids) => {
            let rooms = ids.iter().filter_map(|id| view.get(&ROOMS, &(request.hotel, *id)));
            rooms.flat_map(|room| closures::feeds_in_view(view, &room)).collect()
        }
        None => view.scan(&FEEDS, &(request.hotel,)).map(|(_, feed)| feed).collect(),
    };
    let mut listed = Vec::new();
    for feed in feeds {
        let Some(room) = view.get(&ROOMS, &(request.hotel, feed.room)) else { continue };
        let periods = closures::listed(&feed, &feed.nights.closed, request.nights);
        let closed: NightSet = periods.iter().map(|closure| closure.nights).collect();
        let stays = stays_on(view, &room, &closed.without(&room.closed));
        let booked =
            stays.iter().filter(|row| is_of_portal(view, &feed, row)).map(segments::nights).collect();
        listed.extend(closures::listed(&feed, &closed.without(&booked), request.nights));
    }
    Ok(listed)
}

/// The stays in a room that have one of these nights.
fn stays_on(view: &View<'_>, room: &Room, nights: &NightSet) -> Vec<Row> {
    let Some(span) = nights.span() else { return Vec::new() };
    let mut rows = segments::in_room_of_view(view, room, span.from, span.to.plus_days(1));
    rows.retain(|row| !nights.within(segments::nights(row)).is_empty());
    rows
}

fn is_of_portal(view: &View<'_>, feed: &FeedState, ((.., id, _), _): &Row) -> bool {
    view.get(&RESERVATIONS, id).is_some_and(|reservation| feed.is_source(&reservation.origin.source))
}

/// Whether a room type with `rooms` rooms is sold out. A portal sells a specific room, so the overbooking
/// allowance does not apply.
fn is_sold_out(calendar: &Calendar, night: Date, rooms: u32) -> bool {
    calendar.free(night, domain::Inventory { rooms, overbooking_max: 0 }) == 0
}

pub(crate) fn rooms_with_feeds(view: &View<'_>, hotel: HotelId) -> Vec<Room> {
    let ids: BTreeSet<_> = view.scan(&FEEDS, &(hotel,)).map(|(_, feed)| feed.room).collect();
    ids.into_iter().filter_map(|room| view.get(&ROOMS, &(hotel, room))).collect()
}

/// The number of rooms of a type that are closed on a night.
pub(crate) fn closed_rooms(rooms: &[Room], room_type: RoomTypeId, night: Date) -> u32 {
    rooms.iter().filter(|room| room.room_type == room_type && room.closed.contains(night)).count() as u32
}

/// Rooms and feeds refer to each other, and a room's closed nights are its feeds' closed nights, minus those
/// with a stay or an outage.
pub(crate) fn violations(view: &View<'_>) -> Vec<String> {
    let mut violations = Vec::new();
    for ((hotel, id), feed) in view.all(&FEEDS) {
        if !view.get(&ROOMS, &(hotel, feed.room)).is_some_and(|room| room.feeds.contains(&id)) {
            violations.push(format!("{id} is missing in its room"));
        }
    }
    for (_, room) in view.all(&ROOMS) {
        let feeds = closures::feeds_in_view(view, &room);
        let closed = closures::closed_by_feeds(&feeds);
        let occupied = closures::occupied(&room, &stays_on(view, &room, &closed));
        if feeds.len() != room.feeds.len() || room.closed != closed.without(&occupied) {
            violations.push(format!("the closed nights of {} are not those of its feeds", room.id));
        }
    }
    violations
}
