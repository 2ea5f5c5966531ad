//! Charges of a till: a client with the scope `folio:write` alone.

use contracts::reservations::{
    CheckIn, CheckOut, DayList, GetDayList, InvalidField, NewLine, PostLine, PostedLine, Refusal,
    Reservation, ReverseLine, Status,
};
use contracts::scope;
use domain::Percent;
use protocol::Principal;

use crate::common::*;

fn till(name: &str) -> Principal {
    Principal { resources: vec![hotel().id.to_string()], ..principal(name, &[scope::FOLIO_WRITE]) }
}

fn dinner(to: &Reservation, amount: i64, reference: Option<&str>) -> PostLine {
    let line =
        NewLine::Charge { description: "Dinner".into(), amount, tax: Percent::from_basis_points(1_900) };
    PostLine { reference: reference.map(str::to_owned), ..PostLine::new(to.id, line) }
}

fn check_in(bench: &ReservationBench, booked: &Reservation) -> Reservation {
    bench.set_now(at("2026-11-24T17:00:00Z"));
    bench.call(&staff(hotel().id), CheckIn::all(booked.id)).unwrap()
}

fn check_out(bench: &ReservationBench, booked: &Reservation) {
    bench.set_now(at("2026-11-26T09:00:00Z"));
    let request = CheckOut::all(booked.id);
    bench.call(&staff(hotel().id), request).unwrap();
}

#[test]
fn a_till_charges_guests_in_the_house_and_nobody_charges_a_cancelled_stay() {
    let bench = open_with(with_other_vat(hotel()));
    let [booked, cancelled] = [0, 1].map(|_| confirmed(&bench, &user("ann"), nights("2026-11-24", 2)));
    cancel(&bench, &user("ann"), cancelled.id).unwrap();
    let results = |to: &Reservation| {
        [till("bar"), staff(hotel().id)].map(|caller| bench.call(&caller, dinner(to, 4_000, None)).map(drop))
    };
    let wrong = |status| Err(Refusal::WrongStatus { status });
    assert_eq!(results(&cancelled), [wrong(Status::Cancelled), wrong(Status::Cancelled)]);
    assert_eq!(results(&booked), [wrong(Status::Confirmed), Ok(())]);
    check_in(&bench, &booked);
    assert_eq!(results(&booked), [Ok(()), Ok(())]);
    check_out(&bench, &booked);
    assert_eq!(results(&booked), [wrong(Status::CheckedOut), Ok(())]);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_reference_is_posted_once_by_each_caller() {
    let bench = open_with(with_other_vat(hotel()));
    let booked = check_in(&bench, &confirmed(&bench, &user("ann"), nights("2026-11-24", 2)));
    let post = |name, amount| bench.call(&till(name), dinner(&booked, amount, Some("7")));
    let outcome = |posted: PostedLine| (posted.number, posted.reservation.folio.balance());
    let line = post("bar", 4_000).unwrap().number;
    assert_eq!(post("bar", 4_000).map(outcome), Ok((line, 4_000)));
    assert_eq!(post("bar", 4_100), Err(Refusal::LineReferenceTaken { line }));
    assert_eq!(post("spa", 900).map(outcome), Ok((line + 1, 4_900)));

    let reverse = |name| {
        bench.call(&till(name), ReverseLine { reservation: booked.id, line, reason: None, expect: None })
    };
    assert_eq!(reverse("spa"), Err(Refusal::MissingScope { scope: scope::DESK_WRITE.into() }));
    assert_eq!(reverse("bar").map(outcome), Ok((line + 2, 900)));
    check_out(&bench, &booked);
    assert_eq!(post("bar", 4_000).map(outcome), Ok((line, 900)));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_reference_has_at_most_100_characters_and_is_not_blank() {
    let bench = open_with(with_other_vat(hotel()));
    let booked = check_in(&bench, &confirmed(&bench, &user("ann"), nights("2026-11-24", 2)));
    let post = |text: &str| bench.call(&till("bar"), dinner(&booked, 4_000, Some(text))).map(drop);
    let invalid = Err(Refusal::Invalid(InvalidField::LineReference { chars_max: 100 }));
    assert_eq!(post(&"ä".repeat(100)), Ok(()));
    assert_eq!(post(&"ä".repeat(101)), invalid);
    assert_eq!(post(" "), invalid);
}

#[test]
fn the_guests_in_the_house_today_are_those_who_are_checked_in() {
    let bench = open_with(with_other_vat(hotel()));
    let leaving = confirmed(&bench, &user("ann"), nights("2026-11-24", 2));
    let arriving = confirmed(&bench, &user("bob"), nights("2026-11-26", 2));
    check_in(&bench, &leaving);
    bench.set_now(at("2026-11-26T08:00:00Z"));
    let listed = |list, day| {
        let page = bench.call(&staff(hotel().id), GetDayList { hotel: hotel().id, date: date(day), list });
        page.unwrap().into_iter().map(|stay| stay.occupant.reservation).collect::<Vec<_>>()
    };
    assert_eq!(listed(DayList::InHouse, "2026-11-26"), [leaving.id]);
    assert_eq!(listed(DayList::Overnight, "2026-11-26"), [arriving.id]);
    assert_eq!(listed(DayList::InHouse, "2026-11-27"), [arriving.id]);
}
