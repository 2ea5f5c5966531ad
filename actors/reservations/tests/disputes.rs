//! Disputes and refunds that are paid out in another way: the folio, the journal, the night audit and the hotel's mail.

use contracts::payments::{DisputeState, DisputeStatus, DisputeSums, HotelMethod, RefundReason, RefundSums};
use contracts::reservations::{
    AuditTask, FolioItem, GetBalances, GetNightAudit, LedgerAccount, RefundStatus, Reservation,
};
use domain::Money;
use reservations::{Effect, Occasion, Recipient};

use crate::collection::{DAY, DEPOSIT, booked_with, charges, go_to, now};
use crate::common::*;
use crate::rooms::clerk;
use crate::transfer;

/// The report of one chargeback.
fn disputed(of: &Reservation, amount: i64, status: DisputeStatus) -> RefundSums {
    let state =
        DisputeState { amount: Money::new(amount, of.currency), status, is_inquiry: false, respond_by: None };
    let disputes = DisputeSums {
        withheld: if status.is_open() { amount } else { 0 },
        lost: if status == DisputeStatus::Lost { amount } else { 0 },
        blocks_refunds: status.is_open(),
        current: Some(state),
    };
    RefundSums { disputes, ..RefundSums::default() }
}

fn balance(bench: &ReservationBench, account: &LedgerAccount) -> i64 {
    let request =
        GetBalances { hotel: hotel().id, date: date("2030-01-01"), ledger: None, after: None, limit: 1 };
    let accounts = bench.call(&administrator(), request).unwrap().accounts;
    accounts.iter().filter(|one| one.account == *account).map(|one| one.amount).sum()
}

/// Card clearing, disputes, and whether the night audit lists a dispute.
fn books(bench: &ReservationBench) -> (i64, i64, bool) {
    assert_eq!(bench.violations(), Vec::<String>::new());
    let tasks = bench.call(&clerk(), GetNightAudit { hotel: hotel().id }).unwrap().tasks;
    let is_listed = tasks.iter().any(|(task, ..)| *task == AuditTask::Dispute);
    (balance(bench, &LedgerAccount::CardClearing), balance(bench, &LedgerAccount::Disputes), is_listed)
}

fn mails(bench: &ReservationBench) -> usize {
    let is_mail = |effect: &Effect| {
        matches!(effect, Effect::Mail { occasion: Occasion::Dispute { .. }, to: Recipient::Hotel, .. })
    };
    bench.effects().into_iter().filter(is_mail).count()
}

#[test]
fn a_dispute_is_due_from_the_guest_only_while_it_is_lost() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    for (status, expected, due, mailed) in [
        (DisputeStatus::NeedsResponse, (0, 21_000, true), 0, 1),
        (DisputeStatus::UnderReview, (0, 21_000, true), 0, 0),
        (DisputeStatus::Lost, (0, 0, false), 21_000, 1),
        (DisputeStatus::Lost, (0, 0, false), 21_000, 0),
        (DisputeStatus::Won, (21_000, 0, false), 0, 1),
    ] {
        report_refunds(&bench, &booked, booked.id.0, disputed(&booked, 21_000, status));
        let found = now(&bench, &booked);
        let lines = found.folio.sum(|item| matches!(item, FolioItem::Chargeback { .. }));
        assert_eq!((found.totals().due, found.folio.balance(), lines), (due, due, due), "{status:?}");
        assert_eq!(
            (books(&bench), mails(&bench), found.folio.discount()),
            (expected, mailed, 0),
            "{status:?}"
        );
        assert_eq!(refunds_ordered(&bench), []);
    }
}

#[test]
fn the_refund_of_a_cancellation_waits_for_the_decision() {
    for (amount, outcome, is_ordered) in [
        (21_000, DisputeStatus::Won, true),
        (21_000, DisputeStatus::Lost, false),
        (5_000, DisputeStatus::Lost, true),
    ] {
        let bench = open();
        let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
        report_refunds(&bench, &booked, booked.id.0, disputed(&booked, amount, DisputeStatus::NeedsResponse));
        let cancelled = cancel(&bench, &user("ann"), booked.id).unwrap();
        assert_eq!(cancelled.refund().map(|refund| refund.status), Some(RefundStatus::Pending));
        refunds_ordered(&bench);
        let decided = disputed(&booked, amount, outcome);
        report_refunds(&bench, &booked, booked.id.0, decided);
        // The order is for the total, towards which the loss counts.
        let order = is_ordered.then_some((booked.id.0, 21_000, RefundReason::Cancelled));
        assert_eq!(refunds_ordered(&bench), Vec::from_iter(order));
        let refunded = 21_000 - decided.disputes.lost;
        report_refunds(&bench, &booked, booked.id.0, RefundSums { refunded, ..decided });
        assert_eq!((now(&bench, &booked).folio.balance(), books(&bench)), (0, (0, 0, false)), "{outcome:?}");
    }
}

#[test]
fn a_guest_who_disputes_a_refunded_amount_owes_it_too() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    report_refunds(&bench, &booked, booked.id.0, refunded(1_000));
    let lost = RefundSums { refunded: 1_000, ..disputed(&booked, 21_000, DisputeStatus::Lost) };
    report_refunds(&bench, &booked, booked.id.0, lost);
    assert_eq!((now(&bench, &booked).totals().due, books(&bench)), (22_000, (-1_000, 0, false)));
}

#[test]
fn a_loss_that_is_reversed_is_refunded_as_far_as_the_guest_owes_nothing() {
    use contracts::reservations::{NewLine, PostLine};
    for (flowers, total, due) in [(0, Some(10_500), 0), (2_000, Some(8_500), 0), (8_000, None, 3_000)] {
        let bench = open();
        let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
        let report = |status, refunded| {
            report_refunds(
                &bench,
                &booked,
                booked.id.0,
                RefundSums { refunded, ..disputed(&booked, 5_000, status) },
            );
        };
        report(DisputeStatus::Lost, 0);
        // The loss counts towards the refund of 105.00 for the night.
        crate::change_stay::change(&bench, &clerk(), &booked, nights(DAY, 1), 1).unwrap();
        assert_eq!(refunds_ordered(&bench), [(booked.id.0, 10_500, RefundReason::Changed)]);
        report(DisputeStatus::Lost, 5_500);
        if flowers > 0 {
            let line = NewLine::Charge {
                description: "Flowers".into(),
                amount: flowers,
                tax: domain::Percent::default(),
            };
            bench.call(&clerk(), PostLine::new(booked.id, line)).unwrap();
        }
        report(DisputeStatus::Won, 5_500);
        let order = total.map(|total| (booked.id.0, total, RefundReason::Changed));
        assert_eq!(
            (refunds_ordered(&bench), now(&bench, &booked).totals().due),
            (Vec::from_iter(order), due)
        );
    }
}

#[test]
fn a_lost_payment_of_the_tourist_tax_leaves_the_stay_paid() {
    let bench = open_with(crate::discounts::taxed(domain::TaxDue::AtHotel));
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 1));
    pay_sum(&bench, &booked, 2, Money::new(600, booked.currency));
    report_refunds(&bench, &booked, 2, disputed(&booked, 600, DisputeStatus::Lost));
    let totals = now(&bench, &booked).totals();
    assert_eq!((totals.due, totals.due_for_stay), (600, 0));
}

#[test]
fn a_saved_card_is_not_charged_for_a_chargeback() {
    let (bench, booked) = booked_with(DEPOSIT);
    report_refunds(&bench, &booked, 1, disputed(&booked, 6_300, DisputeStatus::Lost));
    go_to(&bench, "2026-12-20T12:00:00Z");
    let charged: Vec<_> = charges(&bench).iter().map(|charge| charge.amount.amount).collect();
    assert_eq!((charged, now(&bench, &booked).totals().due), (vec![14_700], 21_000));
}

#[test]
fn a_refund_that_is_paid_out_in_cash_leaves_card_clearing_alone() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    cancel(&bench, &user("ann"), booked.id).unwrap();
    report_payouts(&bench, &booked, booked.id.0, refunded(21_000), &[(HotelMethod::Cash, 21_000)]);
    assert_eq!((books(&bench), balance(&bench, &LedgerAccount::Cash)), ((21_000, 0, false), -21_000));
}

#[test]
fn a_payout_that_is_repeated_in_the_dashboard_is_due_from_the_guest() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    cancel(&bench, &user("ann"), booked.id).unwrap();
    for total in [21_000, 42_000] {
        report_payouts(&bench, &booked, booked.id.0, refunded(total), &[(HotelMethod::Cash, 21_000)]);
    }
    let other = transfer::successor(&bench);
    transfer::import(&bench, &other);
    for bench in [&bench, &other] {
        let folio = read(bench, &clerk(), booked.id).unwrap().folio;
        assert_eq!((folio.balance(), folio.discount()), (21_000, 0));
        assert_eq!((books(bench), balance(bench, &LedgerAccount::Cash)), ((0, 0, false), -21_000));
    }
}

#[test]
fn the_late_payment_of_an_ended_hold_moves_with_the_hotel() {
    let bench = open();
    let held = hold(&bench, &user("ann"), quote(&bench, nights(DAY, 2), 1)).unwrap();
    cancel(&bench, &user("ann"), held.id).unwrap();
    pay(&bench, &held, held.id.0);
    let other = transfer::successor(&bench);
    transfer::import(&bench, &other);
    assert_eq!((books(&bench), books(&other)), ((21_000, 0, false), (21_000, 0, false)));
    assert_eq!(read(&other, &clerk(), held.id).unwrap().owed_to_guest(), 21_000);
}

#[test]
fn the_hotel_is_told_of_a_refund_in_the_dashboard() {
    use contracts::payments::RefundStatus::{Pending, Succeeded};
    for (is_at_bank, status, count) in [(true, Succeeded, 1), (true, Pending, 0), (false, Succeeded, 0)] {
        let bench = open();
        let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
        let (reservation, refund) = (booked.id, domain::RefundId(1));
        let amount = Money::new(1_000, booked.currency);
        let changed = contracts::reservations::RefundChanged {
            reservation,
            payment: domain::PaymentId(reservation.0),
            refund,
            amount,
            status,
            sums: refunded(1_000),
            by: None,
            paid_out: Vec::new(),
            is_at_bank,
        };
        bench.call(&payments(), changed).unwrap();
        assert_eq!(now(&bench, &booked).unexplained_refunds(), if is_at_bank { 1_000 } else { 0 });
        let occasion = Occasion::RefundAtBank { refund, amount };
        let mail = Effect::Mail { reservation, occasion, to: Recipient::Hotel };
        assert_eq!(bench.effects().into_iter().filter(|effect| *effect == mail).count(), count);
    }
}
