//! Every way to a confirmed booking passes the limits of unpaid rooms and room nights.

use contracts::payments::{BankMode, RefundReason};
use contracts::reservations::{
    Awaited, Confirm, GetOffers, Quote, Refusal, Reservation, RoomChoice, SetBankMode, Status, UnpaidLimit,
};
use domain::{Money, PaymentTerms};
use protocol::Principal;
use serde_json::json;

use crate::change_stay::{change, check, pay_change};
use crate::collection::{AT_HOTEL, GUARANTEE, give_card, hotel_with, now};
use crate::common::*;
use crate::several_rooms::{chosen, room};
use crate::unpaid::{confirm, set_email};

const DAY: &str = "2026-12-24";

/// A hotel of so many doubles on these terms and ten singles, with the code FREE.
fn open_hotel(terms: PaymentTerms, doubles: u32) -> ReservationBench {
    let mut line = crate::price_rules::line(json!([{}]));
    line["promotions"] = json!([{"code": "FREE", "percent": 100}]);
    let mut hotel = hotel_with(terms);
    hotel.promotions = crate::price_rules::of_line(&line).promotions;
    (hotel.room_types[0].rooms, hotel.room_types[1].rooms) = (doubles, 10);
    open_with(hotel)
}

/// Unpaid doubles, and one prepaid night in a single.
fn with_prepaid_night(bench: &ReservationBench, rooms: u32, length: i32) -> Quote {
    let unpaid = RoomChoice { rooms, ..room(0, 0, nights(DAY, length), rooms) };
    chosen(bench, vec![unpaid, room(1, 1, nights(DAY, 1), 1)]).unwrap().unwrap()
}

fn free(bench: &ReservationBench, rooms: u32, length: i32) -> Quote {
    let request = GetOffers::new(hotel().id, nights(DAY, length), rooms, rooms);
    let request = GetOffers { promo_code: Some("FREE".into()), ..request };
    bench.call(&Principal::anonymous(), request).unwrap().offers.remove(0).quote
}

fn pay_due(bench: &ReservationBench, held: &Reservation, payment: u128) -> Reservation {
    pay_sum(bench, held, payment, Money::new(held.due_now(), held.currency));
    now(bench, held)
}

fn confirm_verified(
    bench: &ReservationBench,
    caller: &Principal,
    of: &Reservation,
) -> Result<Reservation, Refusal> {
    bench.call(
        caller,
        Confirm {
            reservation: of.id,
            code: None,
            has_verified_account: true,
            by_transfer: false,
            expect: None,
        },
    )
}

#[test]
fn holds_that_are_paid_together_do_not_exceed_the_limit() {
    for is_late in [false, true] {
        let (bench, ann) = (open_hotel(AT_HOTEL, 40), user("ann"));
        let [first, second] =
            [(); 2].map(|()| hold(&bench, &ann, with_prepaid_night(&bench, 4, 10)).unwrap());
        assert_eq!((first.due_now(), second.due_now()), (6_615, 6_615));
        open_payment(&bench, second.id, 2);
        assert_eq!(pay_due(&bench, &first, 1).status(), Status::Confirmed);
        bench.advance_secs(if is_late { 3600 } else { 0 });
        let second = pay_due(&bench, &second, 2);
        assert_eq!(second.status(), if is_late { Status::Expired } else { Status::Held });
        assert_eq!(refunds_ordered(&bench), [(2, 6_615, RefundReason::TooLate)]);
        assert_eq!(second.due_now(), second.total().amount);
        assert_eq!(pay_due(&bench, &second, 3).status(), Status::Confirmed);
    }
}

#[test]
fn no_payment_starts_for_a_hold_that_has_come_over_the_limit() {
    let (bench, ann) = (open_hotel(AT_HOTEL, 40), user("ann"));
    let [first, second] = [(); 2].map(|()| hold(&bench, &ann, with_prepaid_night(&bench, 4, 10)).unwrap());
    pay_due(&bench, &first, 1);
    open_payment(&bench, second.id, 2);
    let second = now(&bench, &second);
    assert_eq!((second.dues.open_payment, second.terms.unpaid_limit), (None, Some(UnpaidLimit::OfGuest)));
}

#[test]
fn a_guest_has_a_limited_number_of_unpaid_room_nights() {
    for (length, awaited) in [(30, None), (31, Some(Awaited::Payment))] {
        let (bench, ann) = (open_hotel(GUARANTEE, 40), user("ann"));
        let held = hold(&bench, &ann, quote(&bench, nights(DAY, length), 2)).unwrap();
        assert_eq!(held.awaited(), awaited.or(Some(Awaited::Card)), "the guest is told at once");
        if awaited.is_none() {
            give_card(&bench, &held);
        }
        assert_eq!(confirm_verified(&bench, &ann, &held).unwrap().awaited(), awaited);
    }
}

#[test]
fn a_change_that_waits_for_its_payment_is_checked_again_when_it_is_paid() {
    let (bench, ann) = (open_hotel(AT_HOTEL, 40), user("ann"));
    let book = |payment| {
        let rooms =
            vec![RoomChoice { rooms: 2, ..room(0, 0, nights(DAY, 2), 2) }, room(1, 1, nights(DAY, 2), 1)];
        pay_due(&bench, &hold(&bench, &ann, chosen(&bench, rooms).unwrap().unwrap()).unwrap(), payment)
    };
    let both = [book(1), book(2)];
    // Their rooms no longer count for the address.
    bench.advance_secs(3600);
    let changes =
        both.each_ref().map(|booked| change(&bench, &ann, booked, nights(DAY, 20), 3).unwrap().change);
    pay_change(&bench, both[0].id, &changes[0], 3);
    pay_change(&bench, both[1].id, &changes[1], 4);
    assert_eq!(both.map(|booked| now(&bench, &booked).dates().length()), [20, 2]);
    assert_eq!(refunds_ordered(&bench), [(4, changes[1].payable, RefundReason::TooLate)]);
}

#[test]
fn a_free_stay_needs_a_proved_address_and_counts_as_unpaid() {
    let bench = open_hotel(GUARANTEE, 40);
    let book = |session: &str| {
        let visitor = guest_session(session);
        let held = hold(&bench, &visitor, free(&bench, 4, 10)).unwrap();
        assert_eq!(held.awaited(), Some(Awaited::Confirmation));
        set_email(&bench, &visitor, &held, "ann@example.org");
        let code = confirm(&bench, &visitor, &held, None).booker.email_check.code;
        bench.call(
            &visitor,
            Confirm {
                reservation: held.id,
                code,
                has_verified_account: false,
                by_transfer: false,
                expect: None,
            },
        )
    };
    assert_eq!(book("gst_1").unwrap().status(), Status::Confirmed);
    assert_eq!(book("gst_2"), Err(Refusal::UnpaidLimitReached));
    check(&bench);
}

#[test]
fn free_rooms_beyond_the_limits_are_not_held_but_partners_have_no_limit() {
    for (doubles, rooms, length) in [(40, 6, 60), (6, 6, 1)] {
        let bench = open_hotel(PaymentTerms::default(), doubles);
        change_hotel(&bench, |hotel| hotel.room_types[1].rooms = 1).unwrap();
        let quote = free(&bench, rooms, length);
        assert_eq!(hold(&bench, &user("ann"), quote.clone()), Err(Refusal::UnpaidLimitReached));
        assert_eq!(hold(&bench, &client("agency"), quote).unwrap().status(), Status::Confirmed);
    }
}

#[test]
fn a_change_cannot_make_paid_rooms_free_beyond_the_limit() {
    let (bench, ann) = (open_hotel(PaymentTerms::default(), 40), user("ann"));
    let booked = pay_due(&bench, &hold(&bench, &ann, quote(&bench, nights(DAY, 60), 6)).unwrap(), 1);
    let request = GetOffers::new(hotel().id, nights(DAY, 60), 12, 6);
    let request = GetOffers { change_of: Some(booked.id), promo_code: Some("FREE".into()), ..request };
    let offers = bench.call(&ann, request).unwrap().offers;
    let quote = offers.into_iter().find(|offer| offer.quote.total == 0).unwrap().quote;
    let changed = crate::change_stay::change_to(&bench, &ann, &booked, quote, None);
    assert_eq!(changed.map(drop), Err(Refusal::TooManyUnpaidRooms));
}

#[test]
fn the_share_of_rooms_without_a_card_also_holds_without_a_bank() {
    // One of three.
    let bench = open();
    bench.call(&payments(), SetBankMode { slot: hotel().id.slot(), mode: BankMode::None }).unwrap();
    let held = [user("ann"), user("bob")]
        .map(|guest| (hold(&bench, &guest, quote(&bench, nights(DAY, 2), 1)).unwrap(), guest));
    let [first, second] =
        held.map(|(held, guest)| confirm_verified(&bench, &guest, &held).map(|one| one.status()));
    assert_eq!((first, second), (Ok(Status::Confirmed), Err(Refusal::UnpaidLimitReached)));
}
