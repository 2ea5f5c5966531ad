//! Bookings with neither a payment nor a card: the share of a network, and a surge of them.

use contracts::reservations::{
    GetNightAudit, Refusal, Reinstate, Reservation, ReviewSurge, Status, SurgeReview, UnpaidLimit,
    VisitorAddress,
};
use domain::ReservationId;
use reservations::Effect;

use crate::collection::{AT_HOTEL, give_card, hotel_with, now};
use crate::common::*;
use crate::rooms::clerk;
use crate::unpaid::{confirm, set_email};

const DAY: &str = "2026-12-24";

fn open_inn() -> ReservationBench {
    let mut inn = hotel_with(AT_HOTEL);
    (inn.room_types[0].rooms, inn.room_types[1].rooms) = (11, 1);
    open_with(inn)
}

/// A new visitor of a network books one room with a mailbox of their own, `days` after [`DAY`].
fn visit(bench: &ReservationBench, number: u32, network: u128, days: i32, length: i32) -> Reservation {
    let visitor = guest_session(&format!("gst_{number}"));
    let address = Some(VisitorAddress { address: number.into(), network: Some(network) });
    let stay = nights(&date(DAY).plus_days(days).to_string(), length);
    let held = hold_from(bench, &visitor, quote(bench, stay, 1), address).unwrap();
    set_email(bench, &visitor, &held, &format!("guest{number}@catch-all.example"));
    let code = confirm(bench, &visitor, &held, None).booker.email_check.code;
    confirm(bench, &visitor, &held, code)
}

fn surge(bench: &ReservationBench) -> Vec<ReservationId> {
    bench.call(&clerk(), GetNightAudit { hotel: hotel().id }).unwrap().surge
}

fn review(cancelled: &[ReservationId], kept: &[ReservationId]) -> ReviewSurge {
    ReviewSurge {
        hotel: hotel().id,
        review: SurgeReview { cancelled: cancelled.to_vec(), kept: kept.to_vec() },
    }
}

#[test]
fn a_network_gets_half_of_the_rooms_without_a_card_and_limited_room_nights() {
    for (days_apart, length, bookings) in [(0, 2, 3), (60, 60, 2)] {
        let bench = open_inn();
        let book =
            |number: u32, network: u128| visit(&bench, number, network, number as i32 * days_apart, length);
        for number in 0..bookings {
            assert_eq!(book(number, 1).status(), Status::Confirmed);
        }
        let over = book(bookings, 1);
        assert_eq!((over.status(), over.terms.unpaid_limit), (Status::Held, Some(UnpaidLimit::OfHotel)));
        let code = give_card(&bench, &over).booker.email_check.code;
        let guaranteed = confirm(&bench, &guest_session(&format!("gst_{bookings}")), &over, code);
        assert_eq!((guaranteed.status(), guaranteed.booker.network), (Status::Confirmed, None));
        assert_eq!(book(bookings + 1, 2).status(), Status::Confirmed, "another network");
    }
}

#[test]
fn a_surge_is_one_task_and_one_mail_until_staff_have_reviewed_it() {
    let bench = open_inn();
    let book = |number: u32| {
        bench.advance_secs(1);
        visit(&bench, number, number.into(), number as i32, 1)
    };
    let earlier = book(0);
    bench.advance_secs(25 * 3600);
    let mut booked: Vec<_> = (1..=11).map(book).collect();
    assert!(surge(&bench).is_empty());
    booked.extend((12..=13).map(book));
    let ids: Vec<_> = booked.iter().map(|one| one.id).collect();
    bench.advance_secs(48 * 3600);
    assert_eq!(surge(&bench), ids);
    let mails = bench.effects().iter().filter(|effect| matches!(effect, Effect::MailSurge { .. })).count();
    assert_eq!(mails, 1);

    let stranger = staff(hotel_in("other", "UTC").id);
    assert_eq!(bench.call(&stranger, review(&ids, &[])), Err(Refusal::NotYourHotel));
    // One was paid meanwhile, and another was never part of it.
    pay(&bench, &booked[0], 1);
    bench.call(&clerk(), review(&[&ids[..11], &[earlier.id][..]].concat(), &ids[..12])).unwrap();
    assert_eq!(surge(&bench), [ids[12]]);
    for (one, status) in [
        (&earlier, Status::Confirmed),
        (&booked[0], Status::Confirmed),
        (&booked[1], Status::Cancelled),
        (&booked[11], Status::Confirmed),
    ] {
        assert_eq!(now(&bench, one).status(), status);
    }
    let cancelled = now(&bench, &booked[1]);
    assert_eq!((cancelled.totals().balance, cancelled.booker.network), (0, None));

    bench.call(&clerk(), review(&[], &ids)).unwrap();
    let back = bench.call(&clerk(), Reinstate { reservation: ids[1], reason: None, expect: None }).unwrap();
    assert_eq!(back.status(), Status::Confirmed);
    assert!(surge(&bench).is_empty());
}
