//! The rooms' own calendar feeds, and the portals that repeat them.

use contracts::reservations::FeedTaskKind::PossibleDoubleBooking;
use contracts::reservations::{CheckIn, ListBusyPeriods, Refusal, ReplaceFeedKey};
use protocol::Principal;

use crate::change_stay::change;
use crate::common::*;
use crate::feeds::{Portal, busy, doubles_taken, key, stay, tasks};
use crate::rooms::{clerk, rooms_of, with_rooms};

#[test]
fn an_echo_closes_nothing_unless_it_outlasts_our_own_night() {
    let (bench, rooms) = with_rooms();
    let own = confirmed(&bench, &user("ann"), stay((24, 25)));
    let [one, other] = ["Airbnb", "Vrbo"].map(|name| Portal::new(&bench, rooms[0], name));
    assert_eq!((one.reads(), one.lists(&[(24, 25)]), tasks(&bench)), (vec![(24, 25)], vec![], vec![]));
    cancel(&bench, &clerk(), own.id).unwrap();
    assert_eq!((one.reads(), one.lists(&[(24, 25)]), other.reads()), (vec![], vec![], vec![]));
    assert_eq!(doubles_taken(&bench, 24), 0);
    // The portal has sold a night between two fetches.
    bench.advance_secs(3600);
    assert_eq!(
        (one.lists(&[(25, 25)]), other.reads(), one.reads()),
        (vec![(25, 25)], vec![(25, 25)], vec![])
    );
}

#[test]
fn nights_that_may_be_a_double_booking_make_one_task() {
    for (has_read, listed) in [(false, (24, 25)), (true, (24, 24)), (true, (23, 25))] {
        let (bench, rooms) = with_rooms();
        let own = confirmed(&bench, &user("ann"), stay((24, 25)));
        let portal = Portal::new(&bench, rooms[0], "Airbnb");
        if has_read {
            portal.reads();
        }
        for _ in 0..2 {
            assert_eq!((portal.lists(&[listed]), tasks(&bench)), (vec![listed], vec![PossibleDoubleBooking]));
        }
        portal.dismiss();
        assert_eq!(
            (portal.lists(&[listed]), tasks(&bench), doubles_taken(&bench, 24)),
            (vec![listed], vec![], 1)
        );
        cancel(&bench, &clerk(), own.id).unwrap();
        assert_eq!((doubles_taken(&bench, 24), portal.reads()), (1, vec![]));
        assert!(busy(&bench, rooms[0], None).iter().all(|(_, last)| *last < 24));
    }
}

#[test]
fn two_portals_do_not_keep_each_other_closed() {
    let (bench, rooms) = with_rooms();
    let [one, other] = ["Airbnb", "Vrbo"].map(|name| Portal::new(&bench, rooms[2], name));
    one.lists(&[(1, 2), (100, 300)]);
    assert_eq!((other.lists(&[(100, 110)]), tasks(&bench)), (vec![(100, 110)], vec![]));
    assert_eq!(other.reads(), [(1, 2), (111, 300)]);
    assert_eq!((other.lists(&[(1, 2), (100, 300)]), one.reads()), (vec![(100, 110)], vec![]));
    // Both sell the same night before either has read our feed.
    one.lists(&[(5, 5), (100, 300)]);
    other.lists(&[(1, 2), (5, 5), (100, 300)]);
    assert_eq!(
        (one.reads(), other.reads(), tasks(&bench)),
        (vec![], vec![(111, 300)], vec![PossibleDoubleBooking])
    );
}

#[test]
fn a_published_stay_does_not_move_for_another() {
    let (bench, rooms) = with_rooms();
    let [staying, next] = [(1, 1), (2, 3)].map(|days| confirmed(&bench, &client("agency"), stay(days)));
    assert_eq!(Portal::new(&bench, rooms[0], "Airbnb").reads(), [(1, 1), (2, 3)]);
    bench.set_now(at("2026-12-01T15:00:00Z"));
    let staying = bench.call(&clerk(), CheckIn::all(staying.id)).unwrap();
    change(&bench, &clerk(), &staying, stay((1, 2)), 1).unwrap();
    assert_eq!(
        (rooms_of(&bench, &rooms, &staying), rooms_of(&bench, &rooms, &next)),
        (vec![0, 1], vec![0, 0])
    );
}

#[test]
fn a_room_s_feed_shows_a_held_last_room_and_needs_its_key() {
    let (bench, rooms) = with_rooms();
    hold(&bench, &user("ann"), quote(&bench, nights("2026-12-24", 2), 2)).unwrap();
    assert_eq!((busy(&bench, rooms[0], None), busy(&bench, rooms[2], None)), (vec![(24, 25)], Vec::new()));
    let (hotel, old) = (hotel().id, key(&bench, rooms[0]));
    bench.call(&clerk(), ReplaceFeedKey { hotel, room: rooms[0] }).unwrap();
    for room in [rooms[0], rooms[1]] {
        assert_eq!(
            bench.call(&Principal::default(), ListBusyPeriods { hotel, room, key: old.clone(), feed: None }),
            Err(Refusal::NoSuchRoom)
        );
    }
}

#[test]
fn the_feed_of_a_room_that_is_off_sale_is_closed() {
    let (bench, rooms) = with_rooms();
    change_hotel(&bench, |hotel| hotel.room_types[0].active = false).unwrap();
    assert!(matches!(busy(&bench, rooms[0], None)[..], [(from, until)] if until - from > 300));
}
