//! A portal's revision keeps the desk's work, and moves no money.

use contracts::channels::{
    ChannelBooking, ChannelPayment, ChannelStay, Clash, Decisions, GuestField, Problem, Side,
};
use contracts::payments::HotelMethod;
use contracts::reservations::{
    AddStays, AuditTask, CancelRoom, ChangeStay, CheckIn, DismissChannelBooking, Guest, PaymentSucceeded,
    Reservation, Status, UpdateReservation,
};
use domain::{Money, PaymentId};
use proptest::prelude::*;
use protocol::Principal;

use crate::change_stay::{change, offer};
use crate::common::portal::*;
use crate::common::*;

const DAY: &str = "2026-12-24";

fn clerk() -> Principal {
    staff(hotel().id)
}

/// One double at 100.00 a night.
fn stay_of(revision: u64, length: i32) -> ChannelBooking {
    booking(revision, [room(nights(DAY, length), 10_000 * i64::from(length))])
}

pub fn pay_all(bench: &ReservationBench, found: &Reservation) {
    let (reservation, payment) = (found.id, PaymentId(found.version.into()));
    let (amount, method) = (Money::new(found.totals().due, found.currency), Some(HotelMethod::Cash));
    let paid = PaymentSucceeded {
        reservation,
        payment,
        amount,
        method,
        by: None,
        invoice: None,
        payer: None,
        value_date: None,
    };
    bench.call(&payments(), paid).unwrap();
}

/// The portal's two nights, and two that the desk has added.
fn extended(bench: &ReservationBench) -> Reservation {
    change(bench, &clerk(), &applied(bench, stay_of(1, 2)), nights(DAY, 4), 1).unwrap().reservation
}

fn pick(bench: &ReservationBench, message: ChannelBooking, side: Side) -> Reservation {
    let outcome = decide(bench, message, Decisions { side: Some(side), ..Decisions::default() });
    assert_eq!((outcome.problems.len(), audit(bench).waiting_messages), (0, 0));
    reservation(bench, &outcome)
}

#[test]
fn a_cancellation_keeps_its_fee_and_leaves_the_rest_to_staff() {
    // The second rate plan is not refundable.
    for (plan, stated, fee) in
        [(1, None, 0), (0, None, 0), (1, Some(30_000), 30_000), (0, Some(10_000), 10_000)]
    {
        let (bench, mut message) = (open(), stay_of(1, 3));
        message.stays[0].rate_plan = Some(hotel().room_types[0].rate_plans[plan].id);
        pay_all(&bench, &applied(&bench, message));
        let found = applied(&bench, cancellation(2, stated));
        assert_eq!(
            (found.totals().charges, found.owed_to_guest(), refunds_ordered(&bench)),
            (fee, 30_000 - fee, vec![])
        );
        assert_eq!(audit(&bench).tasks.contains(&(AuditTask::OwedToGuest, found.id, None)), fee < 30_000);
        assert_eq!(found.has_portal_question(), (plan, stated) == (1, None));
    }
}

#[test]
fn the_portal_can_correct_its_fee_and_take_a_cancellation_back() {
    let bench = open();
    for (message, charges) in [
        (stay_of(1, 3), 30_000),
        (cancellation(2, Some(9_000)), 9_000),
        (cancellation(3, Some(4_000)), 4_000),
        (stay_of(4, 2), 20_000),
    ] {
        let found = applied(&bench, ChannelBooking { payment: ChannelPayment::AtChannel, ..message });
        assert_eq!((found.totals().charges, found.folio.balance()), (charges, 0));
    }
}

#[test]
fn a_shorter_stay_refunds_nothing() {
    let bench = open();
    pay_all(&bench, &applied(&bench, stay_of(1, 3)));
    let found = applied(&bench, stay_of(2, 2));
    assert_eq!(
        (found.owed_to_guest(), found.totals().refundable, refunds_ordered(&bench)),
        (10_000, 0, vec![])
    );
}

#[test]
fn the_desk_s_nights_outlast_a_repeat_and_other_changes() {
    let bench = open();
    let before = extended(&bench);
    pay_all(&bench, &before);
    let found = applied(&bench, stay_of(2, 2));
    assert_eq!((found.folio.balance(), found.stays), (0, before.stays));
    for (revision, total) in [(3, 24_001), (4, 25_003)] {
        let found =
            applied(&bench, booking(revision, [ChannelStay { adults: 2, ..room(nights(DAY, 2), total) }]));
        assert_eq!(
            (found.dates(), found.guests(), found.folio.balance()),
            (nights(DAY, 4), 2, total - 20_000)
        );
    }
    assert_eq!(refunds_ordered(&bench), []);
}

#[test]
fn clashing_dates_take_the_rooms_of_both_sides_until_staff_decides() {
    for (side, length) in [(Some(Side::Desk), 4), (Some(Side::Portal), 5), (None, 4)] {
        let bench = open();
        extended(&bench);
        let outcome = send(&bench, stay_of(2, 5));
        assert!(matches!(
            outcome.problems[..],
            [Problem::Clash(Clash::Stay { desk: Some(_), portal: Some(_) })]
        ));
        assert_eq!(["2026-12-27", "2026-12-28"].map(|night| doubles(&bench, night)), [1, 1]);
        if let Some(side) = side {
            pick(&bench, stay_of(2, 5), side);
            applied(&bench, stay_of(3, 5));
        } else {
            let dismiss =
                DismissChannelBooking { hotel: hotel().id, channel: "booking.com".into(), id: "4001".into() };
            bench.call(&Principal::service("channels"), dismiss).unwrap();
        }
        assert_eq!(reservation(&bench, &outcome).dates(), nights(DAY, length));
        assert_eq!(
            (doubles(&bench, "2026-12-28"), audit(&bench).waiting_messages),
            ((length == 5).into(), 0)
        );
    }
}

#[test]
fn a_cancellation_on_one_side_clashes_with_new_nights_on_the_other() {
    for side in [Side::Desk, Side::Portal] {
        let bench = open();
        extended(&bench);
        assert_eq!(send(&bench, cancellation(2, None)).problems.len(), 1);
        assert_eq!(
            pick(&bench, cancellation(2, None), side).status() == Status::Cancelled,
            side == Side::Portal
        );

        let bench = open();
        cancel(&bench, &clerk(), applied(&bench, stay_of(1, 2)).id).unwrap();
        assert_eq!(applied(&bench, stay_of(2, 2)).status(), Status::Cancelled);
        assert_eq!(send(&bench, stay_of(3, 3)).problems.len(), 1);
        assert_eq!(pick(&bench, stay_of(3, 3), side).status() == Status::Cancelled, side == Side::Desk);
    }
}

#[test]
fn a_cancellation_after_one_room_s_arrival_does_not_clash_with_the_other() {
    let (bench, one) = (open(), room(nights(DAY, 1), 10_000));
    let found = applied(&bench, booking(1, [one.clone()]));
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.call(&clerk(), CheckIn::all(found.id)).unwrap();
    let found = applied(&bench, booking(2, [one.clone(), one]));
    work_at_desk(&bench, &found, 1, 2);
    let outcome = send(&bench, cancellation(3, None));
    let lengths: Vec<_> = reservation(&bench, &outcome).stays.iter().map(|stay| stay.nights.len()).collect();
    assert_eq!((outcome.problems, outcome.is_too_late, lengths), (vec![], true, vec![2, 2]));
}

#[test]
fn the_desk_s_contact_details_stay() {
    let bench = open();
    let entered =
        Guest { email: Some("own@example.org".into()), phone: Some("+49 89 123456".into()), ..guest() };
    let update = UpdateReservation {
        guest: Some(entered.clone()),
        ..UpdateReservation::new(applied(&bench, stay_of(1, 2)).id)
    };
    bench.call(&clerk(), update).unwrap();
    let mut message = stay_of(2, 2);
    message.guest.name = "Ann Other".into();
    assert_eq!(
        applied(&bench, message.clone()).booker.guest,
        Guest { name: "Ann Other".into(), ..entered.clone() }
    );
    (message.revision, message.guest.email) = (3, Some("alias@portal.example".into()));
    let clash = Clash::Text {
        field: GuestField::Email,
        desk: entered.email.unwrap(),
        portal: "alias@portal.example".into(),
    };
    assert_eq!(send(&bench, message.clone()).problems, [Problem::Clash(clash)]);
    assert_eq!(pick(&bench, message, Side::Portal).booker.guest.email.unwrap(), "alias@portal.example");
}

#[test]
fn rooms_continue_their_stays_in_any_order() {
    let (bench, short, long) = (open(), room(nights(DAY, 1), 9_000), room(nights(DAY, 3), 27_000));
    let before = applied(&bench, booking(1, [short.clone(), long.clone()]));
    assert_eq!(applied(&bench, booking(2, [long.clone(), short])).folio, before.folio);
    assert_eq!(applied(&bench, booking(3, [long])).stays, before.stays[1..]);
}

/// One of the desk's changes. It may be refused.
fn work_at_desk(bench: &ReservationBench, found: &Reservation, step: u8, length: i32) {
    let (reservation, dates) = (found.id, nights(DAY, length));
    match step {
        0 | 1 => {
            let Ok(quote) = offer(bench, &clerk(), found, dates, 1 + u32::from(step), 0) else { return };
            let request = ChangeStay {
                reservation,
                expect: None,
                quote,
                penalty: None,
                address: None,
                keep_price: false,
            };
            drop(bench.call(&clerk(), request));
        }
        2 => drop(cancel(bench, &clerk(), reservation)),
        3 => drop(bench.call(
            &clerk(),
            CancelRoom {
                reservation,
                stay: found.stays[0].number,
                expect: None,
                penalty: None,
                refunds_at_day_end: false,
            },
        )),
        4 => {
            let Some(offer) = offers(bench, dates, 1, 1).unwrap_or_default().pop() else { return };
            drop(bench.call(
                &clerk(),
                AddStays { reservation, quote: offer.quote, guest_names: Vec::new(), expect: None },
            ));
        }
        5 => {
            bench.set_now(at("2026-12-24T16:00:00Z"));
            drop(bench.call(&clerk(), CheckIn::all(reservation)));
        }
        _ if found.totals().due > 0 => pay_all(bench, found),
        _ => {}
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(16))]

    #[test]
    fn no_message_refunds_and_no_repeat_changes_anything(
        steps in prop::collection::vec((0..8_u8, 1..5, prop::collection::vec((1..5, 0..30_000_i64), 0..3), any::<[bool; 3]>()), 1..7),
    ) {
        let bench = open();
        let mut found = applied(&bench, stay_of(1, 2));
        for (revision, (step, length, rooms, [is_paid, has_fee, keeps])) in (2..).step_by(2).zip(steps) {
            work_at_desk(&bench, &found, step, length);
            refunds_ordered(&bench);
            let message = ChannelBooking {
                status: cancelled_if(rooms.is_empty()),
                stays: rooms.into_iter().map(|(length, total)| room(nights(DAY, length), total)).collect(),
                payment: if is_paid { ChannelPayment::AtChannel } else { ChannelPayment::AtHotel },
                ..cancellation(revision, has_fee.then_some(5_000))
            };
            send(&bench, message.clone());
            let decided = pick(&bench, message.clone(), if keeps { Side::Desk } else { Side::Portal });
            found = applied(&bench, ChannelBooking { revision: revision + 1, ..message });
            prop_assert_eq!((&found.stays, &found.folio, refunds_ordered(&bench)), (&decided.stays, &decided.folio, vec![]));
        }
    }
}
