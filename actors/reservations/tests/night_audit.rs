//! Money that is owed to guests, and guests who stay past their departure.

use contracts::payments::RefundSums;
use contracts::reservations::{
    AuditTask, CheckIn, CheckOut, DayList, GetDayList, GetNightAudit, NewLine, PostLine, Refusal, Reservation,
};

use crate::change_stay::{change, check};
use crate::common::*;
use crate::rooms::clerk;

const DAY: &str = "2026-12-24";

pub fn tasks(bench: &ReservationBench, of: &Reservation) -> Vec<AuditTask> {
    check(bench);
    let tasks = bench.call(&clerk(), GetNightAudit { hotel: hotel().id }).unwrap().tasks;
    tasks.into_iter().filter(|(_, id, _)| *id == of.id).map(|(task, ..)| task).collect()
}

/// A hotel whose invoices lack no detail, so that they are no tasks.
fn with_invoices() -> ReservationBench {
    open_with(domain::Hotel { vat_id: Some("FR40303265045".into()), country: "FR".into(), ..hotel() })
}

/// Checks in a stay from [`DAY`] on.
fn arrive(bench: &ReservationBench, booked: &Reservation) {
    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
}

fn check_out(bench: &ReservationBench, of: &Reservation, keep_price: bool) -> Result<Reservation, Refusal> {
    bench.call(&clerk(), CheckOut { reservation: of.id, stay: None, penalty: None, keep_price, expect: None })
}

#[test]
fn money_that_is_owed_to_a_guest_is_listed_until_it_is_refunded() {
    let bench = with_invoices();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 3));
    arrive(&bench, &booked);
    bench.set_now(at("2026-12-25T09:00:00Z"));
    assert_eq!(tasks(&bench, &booked), []);
    assert_eq!(check_out(&bench, &booked, false).unwrap().totals().balance, -4_200);
    assert_eq!(tasks(&bench, &booked), [], "a refund that is scheduled is no task");
    // The refund is ordered when the day ends, and fails.
    bench.advance_secs(100 * 86_400);
    report_refunds(&bench, &booked, booked.id.0, RefundSums { failed: 4_200, ..RefundSums::default() });
    assert_eq!(tasks(&bench, &booked), [AuditTask::OwedToGuest]);
    report_refunds(&bench, &booked, booked.id.0, refunded(4_200));
    assert_eq!(tasks(&bench, &booked), []);
}

#[test]
fn a_discount_on_a_paid_stay_and_a_failed_refund_of_a_late_payment_are_owed() {
    let bench = open();
    let [discounted, paid_twice] = [0, 1].map(|_| confirmed(&bench, &user("ann"), nights(DAY, 1)));
    let line = NewLine::discount(1_000, &[]);
    bench.call(&clerk(), PostLine::new(discounted.id, line)).unwrap();
    pay(&bench, &paid_twice, 7);
    assert_eq!(tasks(&bench, &paid_twice), []);
    report_refunds(&bench, &paid_twice, 7, RefundSums { failed: 10_500, ..RefundSums::default() });
    for booked in [discounted, paid_twice] {
        assert_eq!(tasks(&bench, &booked), [AuditTask::OwedToGuest]);
    }
}

#[test]
fn a_guest_who_overstays_is_checked_out_once_the_nights_are_on_the_folio() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 1));
    // Both doubles are sold for a night on which the guest is still there.
    for _ in 0..2 {
        confirmed(&bench, &user("bob"), nights("2026-12-26", 1));
    }
    arrive(&bench, &booked);
    bench.set_now(at("2026-12-28T09:00:00Z"));
    assert_eq!(tasks(&bench, &booked), [AuditTask::OverdueDeparture]);
    let refusal = Refusal::Overstayed { departure: date("2026-12-25"), today: date("2026-12-28") };
    assert_eq!(check_out(&bench, &booked, false).unwrap_err(), refusal);
    change(&bench, &clerk(), &booked, nights(DAY, 4), 1).unwrap();
    assert_eq!(check_out(&bench, &booked, false).unwrap().totals().balance, 31_500);
    assert_eq!(tasks(&bench, &booked), [AuditTask::OpenBalance]);
}

#[test]
fn a_check_out_that_was_forgotten_stays_listed_and_keeps_the_price() {
    let bench = with_invoices();
    let [late, forgotten] = [0, 1].map(|_| confirmed(&bench, &user("ann"), nights(DAY, 1)));
    arrive(&bench, &late);
    arrive(&bench, &forgotten);
    // The business day of the departure lasts until 05:00.
    bench.set_now(at("2026-12-26T01:00:00Z"));
    assert_eq!(tasks(&bench, &late), []);
    check_out(&bench, &late, false).unwrap();
    bench.advance_secs(100 * 86_400);
    assert_eq!(tasks(&bench, &forgotten), [AuditTask::OverdueDeparture]);
    let today = GetDayList { hotel: hotel().id, date: date("2027-04-05"), list: DayList::OverdueDepartures };
    assert_eq!(bench.call(&clerk(), today).unwrap()[0].occupant.reservation, forgotten.id);
    assert_eq!(check_out(&bench, &forgotten, true).unwrap().totals().balance, 0);
    assert_eq!(tasks(&bench, &forgotten), []);
}
