//! Records the bookings in a portal's feed as that portal's reservations. A feed has dates only, so they have no guest and no price
//! until staff enters these.

use contracts::reservations::{
    CALENDAR_NIGHTS_MAX, ExternalDetails, ExternalReservation, ExternalStatus, ExternalStay, FEED_EVENTS_MAX,
    Feed, FeedError, FeedEvent, FeedFetched, FolioItem, Guest, RecordReservations, Room, Source,
};
use domain::{Date, StayDates};
use group::Turn;

use crate::Reservations;
use crate::booking::{external, find};
use crate::rooms::{assignment, signature};
use crate::state::{BY_EXTERNAL_ID, FEEDS, ROOMS, short_hash};

pub(crate) fn fetched(turn: &mut Turn<'_, Reservations>, request: FeedFetched) {
    let key = (request.hotel, request.feed);
    let Some(mut feed) = turn.get(&FEEDS, &key) else { return };
    let (Some(room), Ok(now)) = (turn.get(&ROOMS, &(feed.hotel, feed.room)), signature(turn, feed.hotel))
    else {
        return;
    };
    match request.result.and_then(|events| current(events, &feed.events, now.date)) {
        Ok(events) => {
            // Cancellations first, because another booking may take their nights.
            let is_gone =
                |old: &&FeedEvent| old.check_in >= now.date && events.iter().all(|new| new.uid != old.uid);
            let gone = feed.events.iter().filter(is_gone).map(|event| (event, ExternalStatus::Cancelled));
            let new = events
                .iter()
                .filter(|event| !feed.events.contains(event))
                .map(|event| (event, ExternalStatus::Confirmed));
            let changes: Vec<_> = gone.chain(new).collect();
            changes.iter().for_each(|(event, status)| record(turn, &feed, &room, **event, *status));
            if !changes.is_empty() {
                assignment::fill_all(turn, room.hotel, room.room_type, now.date);
            }
            (feed.events, feed.fetched_at, feed.error) = (events, Some(turn.now()), None);
        }
        Err(error) => feed.error = Some(error),
    }
    turn.put(&FEEDS, &key, &feed);
}

/// The bookings that an earlier feed with this address has left in a room, here or on the server that the hotel was imported from.
/// They can be more than a feed may have, but a room has at most one for each night.
pub(super) fn recorded(turn: &Turn<'_, Reservations>, room: &Room, url: &str) -> Vec<FeedEvent> {
    let Ok(now) = signature(turn, room.hotel) else { return Vec::new() };
    let rows = assignment::stays_in(turn, room, now.date, now.date.plus_days(CALENDAR_NIGHTS_MAX));
    let event = |id, number| {
        let found = find(turn, id)?;
        let (address, uid) = found.source.external_id()?.1.split_once('-')?;
        let (address, uid) = (u64::from_str_radix(address, 16).ok()?, u64::from_str_radix(uid, 16).ok()?);
        // The desk may have added other rooms.
        let stay = found.stay(number).filter(|stay| stay.is_external)?;
        (address == short_hash(url)).then(|| FeedEvent {
            uid,
            check_in: stay.check_in(),
            check_out: stay.check_out(),
        })
    };
    rows.into_iter().filter_map(|((.., id, number), _)| event(id, number)).collect()
}

/// The bookings that are not over, in parts that a stay can have.
fn current(events: Vec<FeedEvent>, known: &[FeedEvent], today: Date) -> Result<Vec<FeedEvent>, FeedError> {
    let mut current: Vec<FeedEvent> = Vec::new();
    for FeedEvent { mut uid, check_in, check_out } in events {
        let (mut from, end) = (
            check_in.max(today.plus_days(-StayDates::NIGHTS_MAX)),
            check_out.min(today.plus_days(CALENDAR_NIGHTS_MAX)),
        );
        // Booking.com cuts off the nights that are over, and gives the rest a new id.
        let is_same = |old: &&FeedEvent| old.uid == uid || old.check_out == check_out;
        if let Some(running) = known
            .iter()
            .filter(|old| old.check_in < today && from <= today && old.check_out > today)
            .find(is_same)
        {
            (uid, from) = (running.uid, running.check_in);
        }
        while from < end {
            let until = end.min(from.plus_days(StayDates::NIGHTS_MAX));
            if until > today && current.iter().all(|other| other.uid != uid) {
                current.push(FeedEvent { uid, check_in: from, check_out: until });
            }
            (uid, from) = (uid.wrapping_add(1), until);
        }
        if current.len() > FEED_EVENTS_MAX {
            return Err(FeedError::TooLarge);
        }
    }
    Ok(current)
}

fn record(
    turn: &mut Turn<'_, Reservations>,
    feed: &Feed,
    room: &Room,
    event: FeedEvent,
    status: ExternalStatus,
) {
    let Ok(dates) = StayDates::new(event.check_in, event.check_out) else { return };
    let (name, id) = (feed.channel.clone(), format!("{:016x}-{:016x}", short_hash(&feed.url), event.uid));
    let source = |revision| Source::Channel { name: name.clone(), id: id.clone(), revision, commission: 0 };
    // The guest and the price that staff has entered stay.
    let known =
        turn.get(&BY_EXTERNAL_ID, &external::key(feed.hotel, &source(0))).and_then(|id| find(turn, id));
    let known = known.as_ref();
    if status == ExternalStatus::Confirmed {
        assignment::make_way(turn, room, dates, known.map(|known| known.id));
    }
    let own = known.and_then(|known| known.stays.iter().find(|stay| stay.is_external));
    let nights = known.zip(own).map(|(known, own)| known.folio.nights_of(&[own.number]));
    let stay = ExternalStay {
        room_type: room.room_type,
        rate_plan: None,
        dates,
        adults: own.map_or(1, |own| own.adults),
        children: own.map(|own| own.children.clone()).unwrap_or_default(),
        total: nights.map_or(0, |nights| nights.sum(FolioItem::is_in_room_price)),
        room: Some(room.number.clone()),
        nightly: Vec::new(),
        guest_name: None,
    };
    let reservation = ExternalReservation {
        source: source(known.map_or(0, |known| external::revision(&known.source)).saturating_add(1)),
        status,
        guest: known.map_or_else(
            || Guest { name: name.clone(), email: String::new(), phone: None },
            |known| known.guest.clone(),
        ),
        country: None,
        stays: vec![stay],
        paid: 0,
        details: ExternalDetails::default(),
    };
    // It is refused only for a room type without a rate plan, which cannot be sold here either.
    drop(external::record_all(
        turn,
        RecordReservations { hotel: feed.hotel, reservations: vec![reservation], expect: None },
    ));
}
