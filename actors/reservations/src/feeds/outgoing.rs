//! A room's own feed: the nights on which portals must not sell it. It has no data about guests.

use contracts::reservations::{
    BusyPeriod, CALENDAR_NIGHTS_MAX, FeedKey, GetFeedKey, ListBusyPeriods, Nights, Refusal, Room,
};
use contracts::scope;
use domain::RoomId;
use group::View;
use icalendar::{Component as _, Event, Property};
use protocol::{Principal, Timestamp};

use crate::documents::ics;
use crate::hotel::queries::{business_date, hotel};
use crate::inventory::calendar::Calendar;
use crate::rooms::segments;
use crate::state::ROOMS;
use crate::{Reservations, access};

pub(crate) fn get_key(
    service: &Reservations,
    view: &View<'_>,
    caller: &Principal,
    request: &GetFeedKey,
) -> Result<FeedKey, Refusal> {
    access::require(caller, request.hotel, scope::FEEDS_READ)?;
    let room = view.get(&ROOMS, &(request.hotel, request.room)).ok_or(Refusal::NoSuchRoom)?;
    let key = service.links.tag(&key_parts(&room).each_ref().map(String::as_str));
    Ok(FeedKey { path: format!("/v1/properties/{}/rooms/{}/calendar.ics?key={key}", room.hotel, room.id) })
}

fn key_parts(room: &Room) -> [String; 2] {
    [room.id.to_string(), room.feed_keys_replaced.to_string()]
}

pub(crate) fn list_busy_periods(
    service: &Reservations,
    view: &View<'_>,
    request: &ListBusyPeriods,
) -> Result<Vec<BusyPeriod>, Refusal> {
    let has_key =
        |room: &Room| service.links.verify(&key_parts(room).each_ref().map(String::as_str), &request.key);
    let room = view.get(&ROOMS, &(request.hotel, request.room)).filter(has_key).ok_or(Refusal::NoSuchRoom)?;
    let hotel = hotel(view, room.hotel)?.hotel;
    let today = business_date(view, &hotel);
    let nights = Nights { from: today, to: today.plus_days(CALENDAR_NIGHTS_MAX) };
    let rows = segments::in_view(view, room.room_type, nights.from, nights.to).into_iter();
    let stays = rows.filter(|(_, segment)| segment.room == Some(room.id));
    let mut periods: Vec<_> = stays
        .map(|((_, until, id, _), segment)| BusyPeriod { from: segment.from, until, reservation: Some(id) })
        .collect();
    // Holds and stays without a room can use up the room type while this room is empty.
    let calendar = Calendar::of_view(view, room.room_type, nights.from, nights.to);
    let rooms =
        hotel.room_types.iter().find(|known| known.id == room.room_type).map_or(0, |known| known.rooms);
    // A portal sells this very room, so the allowance for overbooking does not apply.
    let own = domain::Inventory { rooms, overbooking_max: 0 };
    let is_closed = |night| {
        room.outage_on(night).is_some() || calendar.free(night, own) == 0 || calendar.night(night).stop_sell
    };
    let is_empty = |night| periods.iter().all(|stay| !(stay.from..stay.until).contains(&night));
    let closed: Vec<_> = nights.each().filter(|night| is_closed(*night) && is_empty(*night)).collect();
    for run in closed.chunk_by(|one, next| one.plus_days(1) == *next) {
        periods.push(BusyPeriod {
            from: run[0],
            until: run[0].plus_days(run.len() as i32),
            reservation: None,
        });
    }
    periods.sort_by_key(|period| period.from);
    Ok(periods)
}

/// The feed as a file. `host` makes its ids unique.
pub fn file(room: RoomId, periods: &[BusyPeriod], host: &str, now: Timestamp) -> String {
    let mut calendar = ics::calendar();
    for BusyPeriod { from, until, reservation } in periods {
        let day = |name, date: &domain::Date| {
            Property::new(name, date.civil().strftime("%Y%m%d").to_string())
                .add_parameter("VALUE", "DATE")
                .done()
        };
        let owner = reservation.map_or_else(
            || "closed".to_owned(),
            |id| format!("{:016x}", crate::state::short_hash(&id.to_string())),
        );
        calendar.push(
            Event::new()
                .uid(&format!("{owner}-{from}-{room}@{host}"))
                .summary(if reservation.is_some() { "Reserved" } else { "Not available" })
                .append_property(Property::new("DTSTAMP", ics::utc(now)))
                .append_property(day("DTSTART", from))
                .append_property(day("DTEND", until))
                .done(),
        );
    }
    calendar.to_string()
}
