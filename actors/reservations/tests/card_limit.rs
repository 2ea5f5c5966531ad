//! A saved card is charged at most what its guest has agreed to, and some incidentals of a stay that took place.

use contracts::HotelRole;
use contracts::events::{self, Events, RecordSecurityEntry};
use contracts::reservations::{
    Cancel, CheckIn, CheckOut, Guest, NewLine, PostLine, Refusal, Reservation, RetryCharge, Status,
    UpdateReservation,
};
use domain::{Currency, Money, Percent};
use protocol::Principal;

use crate::change_stay::{change, change_to, offer, pay_change};
use crate::collection::{
    DEPOSIT, GUARANTEE, agency, booked_with, charged, charges, give_card, go_to, hotel_with, now,
};
use crate::common::*;

const DAY: &str = "2026-12-24";

fn receptionist() -> Principal {
    Principal { resources: vec![HotelRole::Receptionist.in_token(hotel().id)], ..staff(hotel().id) }
}

fn euros(amount: i64) -> Money {
    Money::new(amount, Currency::EUR)
}

fn post(bench: &ReservationBench, to: &Reservation, amount: i64) {
    let line = NewLine::Charge { description: "Minibar".into(), amount, tax: Percent::from_basis_points(0) };
    bench.call(&receptionist(), PostLine::new(to.id, line)).unwrap();
}

/// The receptionist charges the card, and the bank accepts it.
fn charge(bench: &ReservationBench, of: &Reservation, amount: i64) -> Result<(), Refusal> {
    bench.call(
        &receptionist(),
        RetryCharge { reservation: of.id, amount: Some(euros(amount)), expect: None },
    )?;
    succeed(bench, of, amount);
    Ok(())
}

#[track_caller]
fn succeed(bench: &ReservationBench, of: &Reservation, amount: i64) {
    pay_sum(bench, of, charged(bench, amount).payment.0, euros(amount));
}

#[track_caller]
fn assert_chargeable(bench: &ReservationBench, of: &Reservation, most: i64) {
    assert_eq!(charge(bench, of, (most + 1).max(50)), Err(Refusal::NotAgreed { chargeable: euros(most) }));
}

fn requested(bench: &ReservationBench, of: &Reservation) -> Option<(i64, &'static str)> {
    now(bench, of).payment_request().map(|request| (request.amount, request.reason.as_str()))
}

fn check_in(bench: &ReservationBench, of: &Reservation) {
    go_to(bench, "2026-12-24T16:00:00Z");
    bench.call(&receptionist(), CheckIn::all(of.id)).unwrap();
}

#[test]
fn nothing_is_charged_after_a_free_cancellation() {
    let (bench, booked) = booked_with(GUARANTEE);
    post(&bench, &booked, 5_000_000);
    cancel(&bench, &agency(), booked.id).unwrap();
    assert!(charge(&bench, &booked, 5_000_000).is_err());
    assert_chargeable(&bench, &booked, 0);
}

#[test]
fn incidentals_are_charged_from_check_in_on_up_to_the_price_of_a_night() {
    let (bench, booked) = booked_with(GUARANTEE);
    post(&bench, &booked, 5_000_000);
    assert_chargeable(&bench, &booked, 21_000);
    check_in(&bench, &booked);
    assert_chargeable(&bench, &booked, 21_000 + 10_500);
    // The limit is for all charges together.
    charge(&bench, &booked, 25_000).unwrap();
    go_to(&bench, "2026-12-26T09:00:00Z");
    bench.call(&receptionist(), CheckOut::all(booked.id)).unwrap();
    assert_chargeable(&bench, &booked, 6_500);
    charge(&bench, &booked, 6_500).unwrap();
    assert_chargeable(&bench, &booked, 0);
}

#[test]
fn a_stay_that_was_paid_otherwise_leaves_nothing_to_charge() {
    let (bench, booked) = booked_with(GUARANTEE);
    pay_sum(&bench, &booked, 7, euros(21_000));
    change(&bench, &staff(hotel().id), &booked, nights(DAY, 4), 1).unwrap();
    assert_chargeable(&bench, &booked, 0);
}

#[test]
fn nights_that_staff_adds_are_paid_by_link() {
    let (bench, booked) = booked_with(DEPOSIT);
    change(&bench, &staff(hotel().id), &booked, nights(DAY, 60), 1).unwrap();
    go_to(&bench, "2026-12-17T14:00:00Z");
    succeed(&bench, &booked, 14_700);
    bench.advance_secs(3600);
    assert_eq!((charges(&bench), requested(&bench, &booked)), (vec![], Some((58 * 10_500, "not_agreed"))));
}

#[test]
fn the_agreed_part_stays_chargeable_when_the_added_nights_are_paid_first() {
    let (bench, booked) = booked_with(GUARANTEE);
    change(&bench, &staff(hotel().id), &booked, nights(DAY, 3), 1).unwrap();
    assert_chargeable(&bench, &booked, 21_000);
    pay_sum(&bench, &booked, 7, euros(10_500));
    charge(&bench, &booked, 21_000).unwrap();
}

#[test]
fn a_fee_is_charged_as_far_as_the_agreed_policy_sets_it() {
    for (time, length, of_policy) in [
        ("2026-12-01T08:00:00Z", 2, 0),
        ("2026-12-24T08:00:00Z", 2, 16_800),
        ("2026-12-24T08:00:00Z", 60, 16_800),
    ] {
        let ((bench, booked), fee) = (booked_with(GUARANTEE), i64::from(length) * 10_500);
        if length > 2 {
            change(&bench, &staff(hotel().id), &booked, nights(DAY, length), 1).unwrap();
        }
        go_to(&bench, time);
        let request = Cancel {
            reservation: booked.id,
            expect: None,
            penalty: Some(euros(fee)),
            refunds_at_day_end: false,
        };
        bench.call(&receptionist(), request).unwrap();
        if of_policy > 0 {
            succeed(&bench, &booked, of_policy);
        }
        bench.advance_secs(3600);
        assert_eq!(
            (charges(&bench), requested(&bench, &booked)),
            (vec![], Some((fee - of_policy, "not_agreed")))
        );
    }
}

#[test]
fn a_link_that_staff_has_sent_to_another_address_cannot_raise_the_limit() {
    for (when, rest) in [(None, 29_400), (Some(Status::Held), 14_700), (Some(Status::Confirmed), 14_700)] {
        let bench = open_with(hotel_with(DEPOSIT));
        let redirect = |found: &Reservation| {
            if when == Some(found.status()) {
                let guest = Some(Guest { email: Some("desk@example.org".into()), ..guest() });
                bench
                    .call(&receptionist(), UpdateReservation { guest, ..UpdateReservation::new(found.id) })
                    .unwrap();
            }
        };
        let held = hold(&bench, &agency(), quote(&bench, nights(DAY, 2), 1)).unwrap();
        redirect(&held);
        let booked = give_card(&bench, &held);
        redirect(&booked);
        let bearer = guest_session(&now(&bench, &booked).link().subject());
        let longer = offer(&bench, &bearer, &booked, nights(DAY, 4), 1, 0).unwrap();
        pay_change(&bench, booked.id, &change_to(&bench, &bearer, &booked, longer, None).unwrap().change, 2);
        go_to(&bench, "2026-12-17T14:00:00Z");
        charged(&bench, rest);
    }
}

#[test]
fn each_charge_is_in_the_security_log() {
    let (bench, booked) = booked_with(DEPOSIT);
    charge(&bench, &booked, 4_700).unwrap();
    go_to(&bench, "2026-12-17T14:00:00Z");
    let entry =
        |command| if let events::Command::RecordSecurityEntry(entry) = command { Some(entry) } else { None };
    let entries: Vec<RecordSecurityEntry> = bench.sent::<Events>().into_iter().filter_map(entry).collect();
    assert_eq!(
        entries
            .iter()
            .map(|entry| (entry.kind.as_str(), entry.actor.as_deref(), entry.hotel))
            .collect::<Vec<_>>(),
        ["usr_staff", "svc:reservations"].map(|actor| ("card.charged", Some(actor), Some(hotel().id)))
    );
    let logged =
        entries.iter().filter_map(|entry| entry.charge).map(|charge| (charge.reservation, charge.amount));
    assert_eq!(logged.collect::<Vec<_>>(), [(booked.id, euros(4_700)), (booked.id, euros(10_000))]);
}

#[test]
fn a_manager_sets_the_limit_of_incidentals() {
    let (bench, booked) = booked_with(GUARANTEE);
    check_in(&bench, &booked);
    post(&bench, &booked, 80_000);
    for limit in [0, 50_000] {
        change_hotel(&bench, |hotel| hotel.card_incidentals_max = Some(limit)).unwrap();
        assert_chargeable(&bench, &booked, 21_000 + limit);
    }
    let raised = domain::Hotel { card_incidentals_max: Some(80_000), ..hotel() };
    let request = contracts::reservations::ImportHotels { hotels: vec![raised] };
    assert_eq!(
        bench.call(&receptionist(), request),
        Err(Refusal::MissingScope { scope: contracts::scope::HOTEL_WRITE.into() })
    );
}
