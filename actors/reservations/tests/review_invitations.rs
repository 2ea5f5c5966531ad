//! Invitations to review: one mail, a day after departure, to guests who have stayed and not reviewed.

use crate::common::*;
use contracts::reservations::{
    AdvanceTestClock, ChangeStay, CheckIn, CheckOut, CreateTestClock, DeleteTestClock, NoShow, ReviewStay,
};
use contracts::search::ReviewText;
use domain::ReservationId;
use reservations::{Effect, Occasion, Recipient, Reservations};

const DAY_SECS: i64 = 86_400;

/// The stays whose guests were invited since the last call.
fn invited(bench: &ReservationBench) -> Vec<ReservationId> {
    let effects = bench.effects().into_iter();
    effects
        .filter_map(|effect| match effect {
            Effect::Mail { reservation, occasion: Occasion::ReviewInvited, to } => {
                assert_eq!(to, Recipient::Guest);
                Some(reservation)
            }
            _ => None,
        })
        .collect()
}

/// Waits until this time, and fires the timers.
fn wait_until(bench: &ReservationBench, time: &str) {
    bench.set_now(at(time));
    bench.advance_secs(0);
}

fn review(reservation: ReservationId) -> ReviewStay {
    let content = ReviewText { rating: 9, title: String::new(), text: String::new(), author: "Ann".into() };
    ReviewStay { reservation, content, expect: None }
}

#[test]
fn a_guest_is_invited_once_a_day_after_departure() {
    let bench = open();
    let paid = confirmed(&bench, &user("ann"), nights("2026-11-24", 2));
    // The timer is stored, so it survives a restart.
    let bench = ReservationBench::on(Reservations::new(links()), bench.memory());
    wait_until(&bench, "2026-11-27T09:59:00Z");
    assert_eq!(invited(&bench), []);
    wait_until(&bench, "2026-11-27T10:00:00Z");
    assert_eq!(invited(&bench), [paid.id]);
    bench.advance_secs(30 * DAY_SECS);
    assert_eq!(invited(&bench), []);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn who_has_not_stayed_or_has_reviewed_is_not_invited() {
    let bench = open();
    let ann = user("ann");
    let [absent, reviewed] = [0, 1].map(|_| confirmed(&bench, &ann, nights("2026-11-24", 1)));
    let cancelled = confirmed(&bench, &ann, nights("2026-11-26", 1));
    cancel(&bench, &ann, cancelled.id).unwrap();
    hold(&bench, &ann, quote(&bench, nights("2026-11-26", 1), 1)).unwrap();
    wait_until(&bench, "2026-11-24T18:00:00Z");
    bench.call(&staff(hotel().id), NoShow::all(absent.id)).unwrap();
    wait_until(&bench, "2026-11-25T12:00:00Z");
    bench.call(&ann, review(reviewed.id)).unwrap();
    bench.advance_secs(30 * DAY_SECS);
    assert_eq!(invited(&bench), []);
}

#[test]
fn a_portal_s_guest_who_leaves_early_is_not_invited() {
    let (bench, staff) = (open(), staff(hotel().id));
    let booked = portal::applied(&bench, portal::booking(1, [portal::room(nights("2026-11-24", 3), 30_000)]));
    wait_until(&bench, "2026-11-24T18:00:00Z");
    bench.call(&staff, CheckIn::all(booked.id)).unwrap();
    wait_until(&bench, "2026-11-25T08:00:00Z");
    bench.call(&staff, CheckOut::all(booked.id)).unwrap();
    bench.advance_secs(30 * DAY_SECS);
    assert_eq!(invited(&bench), []);
}

#[test]
fn the_invitation_follows_the_stay() {
    let bench = open();
    let (ann, desk) = (user("ann"), staff(hotel().id));
    let [early, longer] = [0, 1].map(|_| confirmed(&bench, &ann, nights("2026-11-24", 3)));
    wait_until(&bench, "2026-11-24T18:00:00Z");
    for reservation in [early.id, longer.id] {
        bench.call(&desk, CheckIn::all(reservation)).unwrap();
    }
    let stay = nights("2026-11-24", 5);
    let request = contracts::reservations::GetOffers {
        children: None,
        change_of: Some(longer.id),
        hotel: hotel().id,
        stay,
        guests: 2,
        rooms: 1,
        promo_code: None,
        extras: None,
        chosen_rooms: Vec::new(),
        changed_room: None,
        block: None,
        overrides_restrictions: false,
        includes_sold_out: false,
        company: None,
    };
    let quote = bench.call(&desk, request).unwrap().offers.remove(0).quote;
    let change = ChangeStay {
        reservation: longer.id,
        expect: None,
        quote,
        penalty: None,
        address: None,
        keep_price: false,
    };
    bench.call(&desk, change).unwrap();
    wait_until(&bench, "2026-11-25T08:00:00Z");
    bench.call(&desk, CheckOut::all(early.id)).unwrap();
    wait_until(&bench, "2026-11-26T10:00:00Z");
    assert_eq!(invited(&bench), [early.id]);
    wait_until(&bench, "2026-11-30T09:59:00Z");
    assert_eq!(invited(&bench), []);
    wait_until(&bench, "2026-11-30T10:00:00Z");
    assert_eq!(invited(&bench), [longer.id]);
}

#[test]
fn invitations_follow_the_test_clock() {
    let bench = open();
    let desk = staff(hotel().id);
    let first = confirmed(&bench, &user("ann"), nights("2026-12-24", 1));
    bench.call(&desk, CreateTestClock { hotel: hotel().id, to: None }).unwrap();
    let second = confirmed(&bench, &user("ann"), nights("2026-12-27", 1));
    let later = confirmed(&bench, &user("ann"), nights("2027-03-01", 1));
    let advance = |to: &str| {
        bench.call(&desk, AdvanceTestClock { hotel: hotel().id, to: at(to) }).unwrap();
        invited(&bench)
    };
    assert_eq!(advance("2026-12-26T09:59:00Z"), []);
    assert_eq!(advance("2026-12-26T10:00:00Z"), [first.id]);
    assert_eq!(advance("2027-01-10T00:00:00Z"), [second.id]);
    // Without the clock, the third stay is still to come.
    assert!(bench.call(&desk, DeleteTestClock { hotel: hotel().id }).unwrap());
    assert_eq!(invited(&bench), []);
    wait_until(&bench, "2027-03-03T09:59:00Z");
    assert_eq!(invited(&bench), []);
    wait_until(&bench, "2027-03-03T10:00:00Z");
    assert_eq!(invited(&bench), [later.id]);
}
