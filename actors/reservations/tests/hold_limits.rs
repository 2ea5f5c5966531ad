//! Unpaid holds are counted at each hotel, by owner and by address.

use contracts::reservations::{Configure, ImportHotels, Refusal, Reservation, Settings, VisitorAddress};
use protocol::Principal;

use crate::change_stay::change;
use crate::common::*;

const DAY: &str = "2026-12-24";

fn open_large(settings: Settings) -> ReservationBench {
    let mut large = hotel();
    large.room_types[0].rooms = 200;
    let bench = open_with(large);
    bench.call(&administrator(), Configure { slot: hotel().id.slot(), settings }).unwrap();
    bench
}

fn session(number: u32) -> Principal {
    guest_session(&format!("gst_{number:020}"))
}

fn take(bench: &ReservationBench, caller: &Principal, rooms: u32) -> Result<Reservation, Refusal> {
    hold(bench, caller, quote(bench, nights(DAY, 1), rooms))
}

/// How many of 50 visitors get a room. The others have to wait.
fn served(bench: &ReservationBench, visitor: impl Fn(u32) -> (Principal, Option<VisitorAddress>)) -> usize {
    let quote = quote(bench, nights(DAY, 1), 1);
    let results =
        (100..150).map(visitor).map(|(caller, address)| hold_from(bench, &caller, quote.clone(), address));
    let refusals: Vec<_> = results.filter_map(Result::err).collect();
    assert!(refusals.iter().all(|why| matches!(why, Refusal::AddressLimitReached { .. })), "{refusals:?}");
    assert_eq!(bench.violations(), [] as [String; 0]);
    50 - refusals.len()
}

/// Holds the rooms that guests at the usual address can still get, and returns their number.
fn rooms_left(bench: &ReservationBench) -> usize {
    served(bench, |number| (session(number), Some(HERE)))
}

#[test]
fn an_address_holds_few_rooms_of_a_hotel_whatever_its_sessions_are() {
    let client_unpaid_holds_max = [("cli_listed".to_owned(), 500)].into();
    // The room nights would stop a network at the same number.
    let settings =
        Settings { client_unpaid_holds_max, address_hotel_room_nights_max: 1_000, ..Settings::default() };
    let bench = open_large(settings);
    assert_eq!(
        take(&bench, &session(1), 11),
        Err(Refusal::UnusuallyLarge { rooms_max: 10, room_nights_max: 1_000 })
    );
    assert_eq!(rooms_left(&bench), 10);
    let account = |number: u32| user(&number.to_string());
    assert_eq!(served(&bench, |number| (account(number), Some(HERE))), 10, "accounts are counted apart");
    assert_eq!(served(&bench, |number| (session(number), None)), 10, "an unknown address is limited too");
    let host = |number: u32| Some(VisitorAddress { address: number.into(), network: Some(9) });
    assert_eq!(served(&bench, |number| (session(number), host(number))), 40, "an IPv6 network");
    let of_listed = |number| Principal { client_id: "cli_listed".into(), ..account(number) };
    assert_eq!(served(&bench, |number| (of_listed(number), Some(HERE))), 50);
    take(&bench, &client("partner"), 11).unwrap();
}

#[test]
fn each_hotel_counts_by_itself_and_exempts_its_own_staff() {
    let bench =
        open_large(Settings { unpaid_holds_max: 1, address_hotel_rooms_max: 1, ..Settings::default() });
    let other = hotel_in("other", "UTC");
    bench.call(&administrator(), ImportHotels { hotels: vec![other.clone()] }).unwrap();
    let elsewhere = offers_at(&bench, other.id, nights(DAY, 1), 1, 1).unwrap().remove(0).quote;
    let scopes = vec!["hotel:manage".into(), "reservations:write".into()];
    let clerk = Principal { subject: user("clerk").subject, scopes, ..staff(hotel().id) };
    for (caller, is_exempt) in [(session(1), false), (clerk, true)] {
        take(&bench, &caller, 1).unwrap();
        assert_eq!(take(&bench, &caller, 1).is_ok(), is_exempt);
        hold(&bench, &caller, elsewhere.clone()).unwrap();
        assert_eq!(hold(&bench, &caller, elsewhere.clone()), Err(Refusal::TooManyHolds { limit: 1 }));
    }
}

#[test]
fn a_hold_that_ends_unpaid_frees_its_owner_and_still_counts_for_its_address() {
    for (end, left) in [("paid", 9), ("cancelled", 7), ("expired", 7)] {
        let bench = open_large(Settings { unpaid_holds_max: 1, ..Settings::default() });
        let held = take(&bench, &session(1), 2).unwrap();
        match end {
            "paid" => pay(&bench, &held, 7),
            "cancelled" => _ = cancel(&bench, &session(1), held.id).unwrap(),
            _ => bench.advance_secs(900),
        }
        take(&bench, &session(1), 1).unwrap();
        assert_eq!(rooms_left(&bench), left, "{end}");
        bench.advance_secs(1000);
        assert_eq!(
            take(&bench, &session(1), 10),
            Err(Refusal::AddressLimitReached { retry_after_secs: 500 })
        );
        bench.advance_secs(500);
        assert!(!bench.rows().iter().any(|(key, _)| matches!(key[0], 40 | 41)), "{end}: rows are left");
    }
}

#[test]
fn a_changed_hold_counts_once_with_its_new_rooms() {
    let bench = open_large(Settings { unpaid_holds_max: 1, ..Settings::default() });
    let held = take(&bench, &session(1), 6).unwrap();
    change(&bench, &session(1), &held, nights(DAY, 1), 8).unwrap();
    assert_eq!(rooms_left(&bench), 2);
    let refused = change(&bench, &session(1), &held, nights(DAY, 1), 9).unwrap_err();
    assert_eq!(refused, Refusal::AddressLimitReached { retry_after_secs: 1500 });
}

#[test]
fn each_change_that_waits_for_its_payment_counts_like_a_hold() {
    let bench = open_large(Settings { unpaid_holds_max: 1, ..Settings::default() });
    let booked = confirmed(&bench, &session(1), nights(DAY, 1));
    for rooms in [3, 4] {
        change(&bench, &session(1), &booked, nights(DAY, 1), rooms).unwrap();
    }
    assert_eq!(take(&bench, &session(1), 1), Err(Refusal::TooManyHolds { limit: 1 }));
    assert_eq!(rooms_left(&bench), 3);
    bench.advance_secs(1500);
    assert_eq!(rooms_left(&bench), 10);
}
