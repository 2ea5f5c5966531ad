//! A change prices only the nights that it touches, and no sequence of changes avoids a fee.

use crate::change_stay::{change, change_to, check, offer, pay_change};
use crate::common::*;
use crate::discounted_fees::give_back;
use contracts::payments::{Payments, RefundReason};
use contracts::reservations::{
    BookForGuest, CheckIn, CheckOut, DeskAction, DeskPayment, GetOffers, GetPayable, Refusal, Reservation,
    Undo,
};
use domain::{Hotel, Percent, TaxDue, TouristTax};

const DAY: &str = "2026-12-24";
const DOUBLE_FLEXIBLE: usize = 0;
const SINGLE_FLEXIBLE: usize = 2;

/// Doubles for 300, and a single for 100.
fn dear_doubles() -> Hotel {
    let mut hotel = Hotel { taxes: Vec::new(), ..hotel() };
    hotel.room_types[0].rate_plans[0].amount = 30_000;
    hotel.room_types[1].rate_plans[0].amount = 10_000;
    hotel
}

/// The rooms taken of a room type, on the four nights from [`DAY`].
fn taken_of(bench: &ReservationBench, room_type: usize) -> Vec<u32> {
    nights(DAY, 4).nights().map(|night| taken(bench, hotel().room_types[room_type].id, night)).collect()
}

/// A paid stay of four nights in a double, whose guest has arrived.
fn in_house(bench: &ReservationBench) -> Reservation {
    let paid = confirmed(bench, &user("ann"), nights(DAY, 4));
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.sent::<Payments>();
    bench.call(&staff(hotel().id), CheckIn::all(paid.id)).unwrap()
}

#[test]
fn a_move_to_another_room_leaves_the_nights_that_are_over_as_they_were() {
    let (bench, desk) = (open_with(dear_doubles()), staff(hotel().id));
    // The single is sold on a night that will be over.
    hold(&bench, &user("bob"), offers(&bench, nights(DAY, 1), 1, 1).unwrap().remove(SINGLE_FLEXIBLE).quote)
        .map(|held| pay(&bench, &held, 9))
        .unwrap();
    let stays = in_house(&bench);
    bench.set_now(at("2026-12-27T09:00:00Z"));
    let single = offer(&bench, &desk, &stays, nights(DAY, 4), 1, SINGLE_FLEXIBLE).unwrap();
    assert_eq!((&single.nightly[..], single.total), (&[30_000, 30_000, 30_000, 10_000][..], 100_000));
    let moved = change_to(&bench, &desk, &stays, single, None).unwrap();
    assert_eq!(refunds_ordered(&bench), [(stays.id.0, 20_000, RefundReason::Changed)]);
    assert_eq!((taken_of(&bench, 0), taken_of(&bench, 1)), (vec![1, 1, 1, 0], vec![1, 0, 0, 1]));
    check(&bench);

    bench.call(&desk, CheckOut::all(stays.id)).unwrap();
    assert_eq!((taken_of(&bench, 0), taken_of(&bench, 1)), (vec![1, 1, 1, 0], vec![1, 0, 0, 0]));
    bench
        .call(&desk, Undo { reservation: stays.id, stay: None, expect: None, action: DeskAction::CheckOut })
        .unwrap();
    check(&bench);

    let double = offer(&bench, &desk, &moved.reservation, nights(DAY, 4), 1, DOUBLE_FLEXIBLE).unwrap();
    assert_eq!((double.total, double.guests), (120_000, 1));
    change_to(&bench, &desk, &moved.reservation, double, None).unwrap();
    assert_eq!((taken_of(&bench, 0), taken_of(&bench, 1)), (vec![1, 1, 1, 1], vec![1, 0, 0, 0]));
    check(&bench);
}

#[test]
fn nights_that_are_over_keep_their_taxes_when_the_hotel_changes_them() {
    let (bench, desk) = (open(), staff(hotel().id));
    let stays = in_house(&bench);
    bench.set_now(at("2026-12-27T09:00:00Z"));
    change_hotel(&bench, |hotel| hotel.taxes[1].rate = Percent::from_basis_points(2_000)).unwrap();
    // Three nights of 100 with 5 %, and two with 20 %.
    let longer = change(&bench, &desk, &stays, nights(DAY, 5), 1).unwrap().reservation;
    assert_eq!(longer.booked_total(), 31_500 + 24_000);
    bench.set_now(at("2026-12-28T09:00:00Z"));
    change_hotel(&bench, |hotel| hotel.taxes.clear()).unwrap();
    let longest = change(&bench, &desk, &stays, nights(DAY, 6), 1).unwrap().reservation;
    assert_eq!(longest.booked_total(), 31_500 + 12_000 + 20_000);
    check(&bench);
}

#[test]
fn a_guest_who_joins_owes_tourist_tax_from_that_night_on() {
    let tax = TouristTax {
        id: String::new(),
        name: "City tax".into(),
        amount: 300,
        exempt_below_age: None,
        nights_max: Some(3),
        due: TaxDue::AtHotel,
        valid_from: None,
        valid_until: None,
    };
    let (bench, desk) = (open_with(Hotel { tourist_taxes: vec![tax], ..hotel() }), staff(hotel().id));
    let stays = in_house(&bench);
    bench.set_now(at("2026-12-26T09:00:00Z"));
    let tax_of = |guests, length| {
        let request = GetOffers {
            change_of: Some(stays.id),
            ..GetOffers::new(hotel().id, nights(DAY, length), guests, 1)
        };
        bench.call(&desk, request).unwrap().offers[0].quote.taxes_at_hotel[0].amount / 300
    };
    let booked = i64::from(stays.guests());
    assert_eq!([tax_of(1, 4), tax_of(2, 4), tax_of(2, 2)], [2 * booked + 1, 2 * booked + 2, 2 * booked]);
}

#[test]
fn rooms_that_are_given_up_cost_the_fee_although_nights_are_added() {
    let (bench, ann) = (open(), user("ann"));
    let held = hold(&bench, &ann, quote(&bench, nights(DAY, 2), 2)).unwrap();
    pay(&bench, &held, 5);
    bench.set_now(at("2026-12-23T20:00:00Z"));
    let longer = change(&bench, &ann, &held, nights(DAY, 4), 1).unwrap().change;
    assert_eq!(longer.quote.total, held.booked_total());
    // 80 % of two room nights with their tax.
    assert_eq!((longer.penalty, longer.payable), (16_800, 16_800));
    let payable = bench
        .call(&ann, GetPayable { reservation: held.id, amount: None, at_hotel: false, payer: None })
        .unwrap();
    assert_eq!(payable.amount.amount, 16_800);
    pay_change(&bench, held.id, &longer, 7);
    assert_eq!(read(&bench, &ann, held.id).unwrap().dates(), nights(DAY, 4));
    check(&bench);
}

#[test]
fn a_change_at_the_desk_does_not_restore_free_cancellation() {
    let (bench, ann, desk) = (open(), user("ann"), staff(hotel().id));
    let paid = confirmed(&bench, &ann, nights(DAY, 2));
    bench.set_now(at("2026-12-23T20:00:00Z"));
    change_hotel(&bench, |hotel| hotel.room_types[0].rate_plans[0].cancellation.free_until_hours = Some(0))
        .unwrap();
    let changed = change(&bench, &desk, &paid, nights(DAY, 3), 1).unwrap().reservation;
    let ended = Some(at("2026-12-23T14:00:00Z"));
    assert_eq!((changed.policy().free_until, changed.as_quote().penalty()), (ended, 25_200));
    assert_eq!(changed.penalty_at(bench.now()), 21_000, "all that is paid");
}

#[test]
fn a_guest_can_at_most_double_a_booking_that_is_not_paid() {
    let (bench, desk) = (open(), staff(hotel().id));
    let (quote, payment) = (quote(&bench, nights(DAY, 1), 1), DeskPayment::AtHotel);
    let request = BookForGuest {
        quote,
        guest: guest(),
        requests: None,
        reference: None,
        payment,
        details: Default::default(),
        terms: Default::default(),
        guest_names: Vec::new(),
        agreed_price: None,
        override_reason: None,
        is_day_use: false,
        guest_id: None,
        room: None,
        company: None,
    };
    let booked = bench.call(&desk, request).unwrap();
    let link = guest_session(&booked.link().subject());
    change(&bench, &link, &booked, nights(DAY, 2), 1).unwrap();
    assert_eq!(change(&bench, &link, &booked, nights(DAY, 3), 1).unwrap_err(), Refusal::UnpaidGrowsTooMuch);
    change(&bench, &desk, &booked, nights(DAY, 5), 1).unwrap();
    change(&bench, &link, &booked, nights(DAY, 10), 1).unwrap();
    check(&bench);
}

#[test]
fn after_a_refund_by_staff_shortening_first_gains_nothing_over_cancelling() {
    let (bench, ann) = (open(), user("ann"));
    let paid = confirmed(&bench, &ann, nights(DAY, 4));
    bench.set_now(at("2026-12-23T20:00:00Z"));
    give_back(&bench, &paid, 5_000);
    let direct = read(&bench, &ann, paid.id).unwrap().refund_at(bench.now()).amount;
    let shorter = change(&bench, &ann, &paid, nights(DAY, 1), 1).unwrap();
    let after = shorter.reservation.refund_at(bench.now()).amount;
    assert_eq!((direct, shorter.change.refund + after), (7_400, 7_400));
    assert_eq!(cancel(&bench, &ann, paid.id).unwrap().paid(), 42_000 - 5_000 - 7_400);
    check(&bench);
}

#[test]
fn a_change_states_the_refund_that_is_left_after_one_by_staff() {
    let (bench, ann) = (open(), user("ann"));
    let paid = confirmed(&bench, &ann, nights(DAY, 3));
    give_back(&bench, &paid, 26_400);
    let shorter = change(&bench, &ann, &paid, nights(DAY, 1), 1).unwrap();
    // The two nights cost 210.00, of which the guest has had 176.00 back.
    assert_eq!((shorter.change.refund, shorter.change.discount_used), (3_400, 17_600));
    assert_eq!((shorter.reservation.paid(), shorter.reservation.totals().due), (1_700, 0));
    assert_eq!(refunds_ordered(&bench), [(paid.id.0, 26_400 + 3_400, RefundReason::Changed)]);
    check(&bench);
}

#[test]
fn changes_of_a_hold_do_not_grow_its_timeline_without_bound() {
    let (bench, desk) = (open(), staff(hotel().id));
    let held = hold(&bench, &user("ann"), quote(&bench, nights(DAY, 1), 1)).unwrap();
    let mut entries = (0..120).map(|round| {
        change(&bench, &desk, &held, nights(DAY, 2 + round % 2), 1).unwrap().reservation.timeline.len()
    });
    assert!(entries.all(|entries| entries <= 100));
}
