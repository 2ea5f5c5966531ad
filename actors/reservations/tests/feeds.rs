//! The calendar feeds of rooms.

use contracts::reservations::{
    AddFeed, FEED_EVENTS_MAX, FEED_INTERVAL_SECS, FEED_STALE_SECS, Feed, FeedError, FeedEvent, FeedFetched,
    GetFeedKey, GetNightAudit, ListBusyPeriods, Refusal, RemoveFeed, ReplaceFeedKey,
};
use domain::RoomId;
use protocol::Principal;
use reservations::Effect;

use crate::common::*;
use crate::rooms::{clerk, rooms_of, with_rooms};

fn add(bench: &ReservationBench, room: RoomId) -> Feed {
    bench
        .call(
            &clerk(),
            AddFeed {
                hotel: hotel().id,
                room,
                channel: "Airbnb".into(),
                url: "https://portal.example/1.ics".into(),
            },
        )
        .unwrap()
}

fn deliver(bench: &ReservationBench, feed: &Feed, events: Result<&[(u64, &str, &str)], FeedError>) {
    let event = |&(uid, from, until): &(u64, &str, &str)| FeedEvent {
        uid,
        check_in: date(from),
        check_out: date(until),
    };
    let result = events.map(|events| events.iter().map(event).collect());
    bench
        .call(&Principal::service("reservations"), FeedFetched { hotel: feed.hotel, feed: feed.id, result })
        .unwrap();
    assert_eq!(bench.violations(), [] as [String; 0]);
}

fn key(bench: &ReservationBench, room: RoomId) -> String {
    bench
        .call(&clerk(), GetFeedKey { hotel: hotel().id, room })
        .unwrap()
        .path
        .split_once("key=")
        .unwrap()
        .1
        .to_owned()
}

/// The periods in a room's own feed.
fn busy(bench: &ReservationBench, room: RoomId) -> Vec<String> {
    let periods = bench
        .call(&Principal::default(), ListBusyPeriods { hotel: hotel().id, room, key: key(bench, room) })
        .unwrap();
    periods.iter().map(|period| format!("{} {}", period.from, period.until)).collect()
}

#[test]
fn a_portal_s_bookings_take_their_room_follow_the_feed_and_outlast_its_errors() {
    let (bench, rooms) = with_rooms();
    let own = confirmed(&bench, &user("ann"), nights("2026-12-24", 2));
    assert_eq!(rooms_of(&bench, &rooms, &own), [0, 0]);
    let feed = add(&bench, rooms[0]);
    let (first, second) = ((1, "2026-12-23", "2026-12-26"), (2, "2027-01-01", "2027-04-01"));
    for _ in 0..2 {
        deliver(&bench, &feed, Ok(&[first, second, (3, "2020-01-01", "2020-01-05")]));
    }
    assert_eq!(rooms_of(&bench, &rooms, &own), [1, 1]);
    deliver(&bench, &feed, Err(FeedError::Malformed));
    assert_eq!(
        busy(&bench, rooms[0]),
        ["2026-12-23 2026-12-26", "2027-01-01 2027-03-02", "2027-03-02 2027-04-01"]
    );
    deliver(&bench, &feed, Ok(&[(1, "2026-12-23", "2026-12-27")]));
    assert_eq!(busy(&bench, rooms[0]), ["2026-12-23 2026-12-27"]);
    // Booking.com drops the nights that are over, and changes the id.
    bench.set_now(at("2026-12-25T12:00:00Z"));
    deliver(&bench, &feed, Ok(&[(9, "2026-12-25", "2026-12-27")]));
    assert_eq!(
        (busy(&bench, rooms[0]), taken(&bench, own.room_type(), date("2026-12-26"))),
        (vec!["2026-12-23 2026-12-27".to_owned()], 1)
    );
}

#[test]
fn a_feed_is_fetched_until_it_is_removed_and_staff_is_warned_when_it_is_stale() {
    let (bench, rooms) = with_rooms();
    let feed = add(&bench, rooms[0]);
    let (hotel, fetch) = (feed.hotel, Effect::FetchFeed { hotel: feed.hotel, feed: feed.id });
    let stale = || bench.call(&clerk(), GetNightAudit { hotel }).unwrap().stale_feeds.len();
    assert_eq!(bench.effects(), [fetch]);
    deliver(&bench, &feed, Ok(&[]));
    bench.advance_secs(FEED_INTERVAL_SECS);
    deliver(&bench, &feed, Err(FeedError::Status(500)));
    assert_eq!((bench.effects(), stale()), (vec![fetch], 0));
    bench.advance_secs(FEED_STALE_SECS);
    assert_eq!(stale(), 1);
    bench.call(&clerk(), RemoveFeed { hotel, feed: feed.id }).unwrap();
    bench.effects();
    bench.advance_secs(FEED_INTERVAL_SECS);
    assert_eq!((bench.effects(), stale()), (Vec::new(), 0));
}

#[test]
fn a_room_s_feed_shows_a_held_last_room_and_needs_its_key() {
    let (bench, rooms) = with_rooms();
    hold(&bench, &user("ann"), quote(&bench, nights("2026-12-24", 2), 2)).unwrap();
    assert_eq!(
        (busy(&bench, rooms[0]), busy(&bench, rooms[2])),
        (vec!["2026-12-24 2026-12-26".to_owned()], Vec::new())
    );
    let (hotel, old) = (hotel().id, key(&bench, rooms[0]));
    bench.call(&clerk(), ReplaceFeedKey { hotel, room: rooms[0] }).unwrap();
    for room in [rooms[0], rooms[1]] {
        assert_eq!(
            bench.call(&Principal::default(), ListBusyPeriods { hotel, room, key: old.clone() }),
            Err(Refusal::NoSuchRoom)
        );
    }
}

#[test]
fn a_feed_that_is_added_again_cancels_the_bookings_that_it_has_lost() {
    let (bench, rooms) = with_rooms();
    let feed = add(&bench, rooms[0]);
    deliver(&bench, &feed, Ok(&[(1, "2026-12-23", "2026-12-26")]));
    bench.call(&clerk(), RemoveFeed { hotel: feed.hotel, feed: feed.id }).unwrap();
    deliver(&bench, &add(&bench, rooms[0]), Ok(&[]));
    assert_eq!(busy(&bench, rooms[0]), [] as [String; 0]);
}

#[test]
fn a_full_feed_that_is_added_again_has_all_its_bookings() {
    let (bench, rooms) = with_rooms();
    let feed = add(&bench, rooms[0]);
    // A stay that has begun stays when the feed drops it.
    deliver(&bench, &feed, Ok(&[(0, "2026-11-23", "2026-11-26")]));
    bench.set_now(at("2026-11-24T12:00:00Z"));
    let night = |nth: usize| date("2026-12-01").plus_days(nth as i32);
    let event = |nth: usize| FeedEvent { uid: nth as u64, check_in: night(nth), check_out: night(nth + 1) };
    let (hotel, result) = (feed.hotel, Ok((1..=FEED_EVENTS_MAX).map(event).collect()));
    bench.call(&Principal::service("reservations"), FeedFetched { hotel, feed: feed.id, result }).unwrap();
    bench.call(&clerk(), RemoveFeed { hotel, feed: feed.id }).unwrap();
    assert_eq!(add(&bench, rooms[0]).events.len(), FEED_EVENTS_MAX + 1);
}
