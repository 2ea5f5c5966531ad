//! The server was off for hours or days, and the desk has worked on paper.

use contracts::payments::{self, HotelMethod, Payments};
use contracts::reservations::{
    AuditTask, BeginPass, CloseLostPeriod, GetEmergencyList, GetNightAudit, ListClosedDays, NightAudit,
    Nights, PaymentSucceeded, Pulse, Refusal, ReportMissingData, RequestReason, Reservation, ResumeCharges,
};
use contracts::{HotelRole, scope};
use domain::{Date, Money, PaymentId};
use protocol::{Principal, Timestamp};

use crate::collection::{DEPOSIT, agency, charged, charges, give_card, go_to, hotel_with, now};
use crate::common::*;
use crate::invoices::to_company;

fn pulse(bench: &ReservationBench, is_latest: bool) {
    bench.call(&payments(), Pulse { slot: hotel().id.slot(), is_latest }).unwrap();
    bench.advance_secs(0);
}

/// The server runs until then.
fn run_until(bench: &ReservationBench, time: &str) {
    while bench.now() < at(time) {
        bench.advance_secs((at(time).seconds() - bench.now().seconds()).min(3000));
        pulse(bench, false);
    }
}

fn read_bank(bench: &ReservationBench) {
    let (slot, until) = (hotel().id.slot(), bench.now());
    bench.call(&payments(), BeginPass { slot, from: Timestamp(0), until }).unwrap();
    bench.call(&payments(), ResumeCharges { slot, until }).unwrap();
    bench.advance_secs(0);
}

/// A guest with a deposit arrives on 24 December, and the rest of 147.00 is due on the 17th. The server stops on the 16th.
fn stopped() -> (ReservationBench, Reservation) {
    let bench = open_with(domain::Hotel { vat_id: Some("DE123456789".into()), ..hotel_with(DEPOSIT) });
    let booked =
        give_card(&bench, &hold(&bench, &agency(), quote(&bench, nights("2026-12-24", 2), 1)).unwrap());
    go_to(&bench, "2026-12-16T12:00:00Z");
    bench.advance_secs(0);
    pulse(&bench, false);
    bench.sent::<Payments>();
    (bench, booked)
}

fn started_again() -> (ReservationBench, Reservation) {
    let (bench, booked) = stopped();
    go_to(&bench, "2026-12-19T12:00:00Z");
    read_bank(&bench);
    (bench, booked)
}

fn audit(bench: &ReservationBench) -> NightAudit {
    bench.call(&administrator(), GetNightAudit { hotel: hotel().id }).unwrap()
}

fn open_day(bench: &ReservationBench) -> Date {
    bench.advance_secs(0);
    let days = Nights { from: date("2026-12-01"), to: date("2026-12-31") };
    bench.call(&administrator(), ListClosedDays { hotel: hotel().id, days }).unwrap().books.open_day
}

fn receptionist() -> Principal {
    Principal {
        resources: vec![HotelRole::Receptionist.in_token(hotel().id)],
        ..principal("usr_rita", &scope::OF_HOTEL)
    }
}

fn confirm(bench: &ReservationBench) -> Result<(), Refusal> {
    let closed = bench.call(&receptionist(), CloseLostPeriod { hotel: hotel().id });
    bench.advance_secs(0);
    closed
}

fn number(bench: &ReservationBench, booked: &Reservation) -> Result<String, Refusal> {
    Ok(bench.call(&administrator(), to_company(booked, None))?.invoice.content.number)
}

#[test]
fn a_guest_who_has_paid_cash_in_an_outage_is_not_charged() {
    let (bench, booked) = started_again();
    let loss = audit(&bench).loss.unwrap();
    assert!(loss.is_gap && loss.numbers_wait);
    assert_eq!(loss.held_charges.iter().map(|held| held.amount.amount).collect::<Vec<_>>(), [14_700]);
    assert_eq!((charges(&bench), open_day(&bench)), (vec![], date("2026-12-16")));
    assert_eq!(number(&bench, &booked), Err(Refusal::NumbersInDoubt));
    hold(&bench, &user("ann"), quote(&bench, nights("2027-01-10", 1), 1)).expect("selling goes on");

    let cash = PaymentSucceeded {
        reservation: booked.id,
        payment: PaymentId(2),
        amount: Money::new(14_700, booked.currency),
        method: Some(HotelMethod::Cash),
        by: None,
        invoice: None,
        payer: None,
        value_date: Some(date("2026-12-18")),
    };
    bench.call(&payments(), cash).unwrap();
    assert_eq!(audit(&bench).loss.unwrap().held_charges, []);
    confirm(&bench).unwrap();
    assert_eq!((charges(&bench), open_day(&bench), audit(&bench).loss), (vec![], date("2026-12-19"), None));
    assert_eq!(number(&bench, &booked).unwrap(), "INV-000001");
    assert_eq!(now(&bench, &booked).totals().due, 0);
}

#[test]
fn one_confirmation_charges_the_cards_but_not_before_the_bank_is_read() {
    let (bench, _) = stopped();
    go_to(&bench, "2026-12-19T12:00:00Z");
    confirm(&bench).unwrap();
    let sent = bench.sent::<Payments>();
    assert!(
        sent.iter()
            .any(|one| matches!(one, payments::Command::ResumeReceipts(resumed) if resumed.series == 0))
    );
    assert!(!sent.iter().any(|one| matches!(one, payments::Command::BeginPayment(_))));
    read_bank(&bench);
    charged(&bench, 14_700);
}

#[test]
fn after_two_days_without_an_answer_a_series_begins_and_the_charge_is_a_task() {
    let (bench, booked) = started_again();
    run_until(&bench, "2026-12-21T11:00:00Z");
    assert_eq!(open_day(&bench), date("2026-12-16"));
    run_until(&bench, "2026-12-21T13:00:00Z");
    assert_eq!(open_day(&bench), date("2026-12-21"));
    assert_eq!(audit(&bench).tasks, [(AuditTask::PaymentRequested, booked.id, None)]);
    assert_eq!(now(&bench, &booked).payment_request().unwrap().reason, RequestReason::Outage);
    assert!(number(&bench, &booked).unwrap().starts_with("INV-20261221"));
    confirm(&bench).unwrap();
    assert_eq!(charges(&bench), []);
}

#[test]
fn missing_data_begins_a_series_and_leaves_the_rest_to_a_manager() {
    let (bench, booked) = started_again();
    bench.call(&receptionist(), ReportMissingData { hotel: hotel().id }).unwrap();
    assert!(number(&bench, &booked).unwrap().starts_with("INV-20261219"));
    assert!(matches!(confirm(&bench), Err(Refusal::MissingScope { .. })));
    assert_eq!((audit(&bench).loss.unwrap().is_gap, charges(&bench)), (false, vec![]));
}

#[test]
fn a_gap_on_the_latest_disk_asks_only_if_there_were_guests() {
    let (bench, _) = started_again();
    pulse(&bench, true);
    assert_eq!(audit(&bench).loss, None);
    charged(&bench, 14_700);

    go_to(&bench, "2026-12-25T12:00:00Z");
    pulse(&bench, true);
    assert!(audit(&bench).loss.is_some_and(|loss| !loss.numbers_wait));
}

#[test]
fn an_hour_is_no_gap() {
    let (bench, _) = stopped();
    bench.advance_secs(3600);
    pulse(&bench, false);
    assert_eq!(audit(&bench).loss, None);
}

#[test]
fn the_emergency_list_has_the_cards_that_will_be_charged() {
    let terms = domain::PaymentTerms { charge_days_before: Some(1), ..DEPOSIT };
    let (bench, _) = crate::collection::booked_with(terms);
    go_to(&bench, "2026-12-22T12:00:00Z");
    let list = bench.call(&administrator(), GetEmergencyList { hotel: hotel().id, language: None }).unwrap();
    let data: serde_json::Value = serde_json::from_str(&list.data_json).unwrap();
    let charge = serde_json::json!({"amount": 14_700, "currency": "EUR", "date": "2026-12-23"});
    assert_eq!(data["lists"][2]["stays"][0]["card_charge"], charge);
}

/// A cancellation whose refund of the deposit is due at the end of 16 December, and an outage until the 19th.
fn cancelled_before_an_outage() -> (ReservationBench, Reservation) {
    let (bench, booked) = stopped();
    let cancel = contracts::reservations::Cancel {
        reservation: booked.id,
        expect: None,
        penalty: None,
        refunds_at_day_end: true,
    };
    bench.call(&administrator(), cancel).unwrap();
    assert_eq!(audit(&bench).tasks, [], "a refund that is scheduled is no task");
    go_to(&bench, "2026-12-19T12:00:00Z");
    read_bank(&bench);
    assert_eq!(refunds_ordered(&bench), []);
    (bench, booked)
}

#[test]
fn a_refund_waits_for_the_answer_and_is_a_task_without_one() {
    let (bench, _) = cancelled_before_an_outage();
    confirm(&bench).unwrap();
    assert_eq!(refunds_ordered(&bench).len(), 1);

    let (bench, booked) = cancelled_before_an_outage();
    run_until(&bench, "2026-12-21T13:00:00Z");
    assert_eq!(
        (refunds_ordered(&bench), audit(&bench).tasks),
        (vec![], vec![(AuditTask::OwedToGuest, booked.id, None)])
    );
}

#[test]
fn outages_that_are_not_answered_begin_after_the_last_answer() {
    let (bench, _) = started_again();
    confirm(&bench).unwrap();
    run_until(&bench, "2026-12-19T18:00:00Z");
    let since = bench.now();
    for time in ["2026-12-19T22:00:00Z", "2026-12-20T02:00:00Z"] {
        go_to(&bench, time);
        pulse(&bench, false);
    }
    assert_eq!(audit(&bench).loss.unwrap().period.since, since);
}
