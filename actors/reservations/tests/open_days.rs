//! After a loss, business days stay open until a manager has entered it, or for two days.

use contracts::events::{self, EventType, Events};
use contracts::payments::HotelMethod;
use contracts::reservations::{
    CashKind, CloseLostPeriod, GetCashDay, GetNightAudit, HotelLoss, ListClosedDays, Nights,
    PaymentSucceeded, RecordCash, Refusal, ReportLoss,
};
use contracts::{HotelRole, scope};
use domain::{Date, HotelId, Money, PaymentId};
use protocol::{LostPeriod, Principal};

use crate::change_stay::check;
use crate::common::*;
use crate::companies::{DAY, booking, with_company};
use crate::rooms::clerk;

const DAY_SECS: i64 = 86_400;

/// The last change is of 23 November at noon, and the state is restored a day later.
fn restored() -> (ReservationBench, LostPeriod) {
    let (bench, _) = with_company();
    bench.call(&clerk(), booking(&bench, None, DAY, 1)).unwrap();
    let since = bench.now();
    bench.set_now(since.plus_secs(DAY_SECS));
    bench.begin_generation();
    let until = bench.now();
    (bench, LostPeriod { since, until })
}

/// Lets time pass, and returns the first day that is not closed.
fn open_day_after(bench: &ReservationBench, secs: i64) -> Date {
    bench.advance_secs(secs);
    // Days are sealed by a further timer.
    bench.advance_secs(0);
    let days = Nights { from: date("2026-11-23"), to: date("2026-11-30") };
    bench.call(&clerk(), ListClosedDays { hotel: hotel().id, days }).unwrap().books.open_day
}

fn loss(bench: &ReservationBench, hotel: HotelId) -> Option<HotelLoss> {
    bench.call(&staff(hotel), GetNightAudit { hotel }).unwrap().loss
}

#[test]
fn days_stay_open_until_a_manager_closes_the_lost_period() {
    let (bench, period) = restored();
    let hotel = hotel().id;
    let has_gap = bench.sent::<Events>().into_iter().any(|command| {
        matches!(command, events::Command::Publish(sent) if sent.changes.iter().any(|one| one.kind == EventType::FeedGap))
    });
    assert!(has_gap);
    assert_eq!(open_day_after(&bench, 0), date("2026-11-23"));
    let found = loss(&bench, hotel).unwrap();
    assert_eq!((found.period, found.days_open_until), (period, Some(period.until.plus_secs(2 * DAY_SECS))));
    let float =
        RecordCash { hotel, kind: CashKind::CashIn, amount: 100, reason: None, allows_overdraft: false };
    assert_eq!(bench.call(&clerk(), float).unwrap().date, date("2026-11-24"), "today's cash is of today");
    check(&bench);

    let resources = vec![HotelRole::Receptionist.in_token(hotel)];
    let receptionist = Principal { resources, ..principal("usr_rita", &scope::OF_HOTEL) };
    let refused = bench.call(&receptionist, CloseLostPeriod { hotel });
    assert!(matches!(refused, Err(Refusal::MissingScope { .. })), "{refused:?}");
    bench.call(&clerk(), CloseLostPeriod { hotel }).unwrap();
    assert_eq!((open_day_after(&bench, 0), loss(&bench, hotel)), (date("2026-11-24"), None));
    check(&bench);

    // The next loss does not reopen the first.
    bench.advance_secs(60);
    bench.begin_generation();
    assert!(loss(&bench, hotel).unwrap().period.since >= period.until);
}

#[test]
fn days_close_two_days_after_the_last_loss_and_the_task_stays() {
    let (bench, first) = restored();
    bench.advance_secs(0);
    assert_eq!(open_day_after(&bench, DAY_SECS), date("2026-11-23"));
    bench.take_over();
    let period = LostPeriod { until: bench.now(), ..first };
    bench.advance_secs(0);
    assert_eq!(open_day_after(&bench, 2 * DAY_SECS - 1), date("2026-11-23"));
    assert_eq!(open_day_after(&bench, 1), date("2026-11-27"));
    let found = loss(&bench, hotel().id).unwrap();
    assert_eq!((found.period, found.days_open_until), (period, None));
    check(&bench);
}

#[test]
fn the_two_days_begin_when_a_doubtful_clock_is_confirmed() {
    let (bench, _) = restored();
    assert_eq!(open_day_after(&bench, 3 * DAY_SECS), date("2026-11-23"));
    assert_eq!(loss(&bench, hotel().id).unwrap().period.until, bench.now());
    let offered = quote(&bench, nights("2026-12-27", 1), 1);
    assert_eq!(hold(&bench, &user("ann"), offered), Err(Refusal::SalesPaused), "the bank is not read yet");
}

#[test]
fn a_later_hotel_has_lost_nothing() {
    let (bench, _) = restored();
    let later = hotel_in("later", "Europe/Berlin");
    let id = later.id;
    let request = contracts::reservations::ImportHotels { hotels: vec![later] };
    bench.call(&administrator(), request).unwrap();
    assert_eq!(loss(&bench, id), None);
}

#[test]
fn cash_of_a_day_that_is_still_open_is_entered_on_that_day() {
    let (bench, _) = restored();
    let booked = bench.call(&clerk(), booking(&bench, None, "2026-12-27", 1)).unwrap();
    for (payment, received_on, booked_on) in
        [(1, "2026-11-23", "2026-11-23"), (2, "2026-11-22", "2026-11-24")]
    {
        let paid = PaymentSucceeded {
            reservation: booked.id,
            payment: PaymentId(payment),
            amount: Money::new(1_000, booked.currency),
            method: Some(HotelMethod::Cash),
            by: None,
            invoice: None,
            payer: None,
            value_date: Some(date(received_on)),
        };
        bench.call(&payments(), paid).unwrap();
        let request = GetCashDay { hotel: booked.hotel, date: Some(date(booked_on)), after: 0, limit: 9 };
        let day = bench.call(&clerk(), request).unwrap();
        assert_eq!((day.closing - day.opening, day.takings[0].received), (1_000, 1_000));
    }
    check(&bench);
}

#[test]
fn a_loss_of_payments_alone_is_listed_once() {
    let (bench, _) = with_company();
    let hotel = hotel().id;
    let period = LostPeriod { since: bench.now().plus_secs(-60), until: bench.now() };
    for expected in [Some(period), None] {
        bench.call(&payments(), ReportLoss { slot: hotel.slot(), period }).unwrap();
        assert_eq!(loss(&bench, hotel).map(|found| found.period), expected);
        bench.call(&clerk(), CloseLostPeriod { hotel }).unwrap();
    }
}
