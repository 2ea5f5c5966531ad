//! Money that staff enters: any amount at any time, and its void.

use contracts::Explain;
use contracts::payments::{
    self as bank, BankMode, BeginPayment, CapturedPayment, EnteredPayment, HotelMethod, Payments, RefundSums,
    RestoreVoid, Tender,
};
use contracts::reservations::{
    CompareCaptured, PaymentOpening, PaymentSucceeded, PaymentVoided, ReconcilePayment, RecordPayment,
    ReplacingPayment, Reservation, Status,
};
use domain::{Currency, Money, PaymentId};

use crate::common::*;
use crate::open_payment::in_cash;

const DAY: &str = "2026-12-24";

/// A hold of 105.00.
fn held(bench: &ReservationBench) -> Reservation {
    hold(bench, &user("ann"), quote(bench, nights(DAY, 1), 1)).unwrap()
}

pub fn now(bench: &ReservationBench, of: &Reservation) -> Reservation {
    assert_eq!(bench.violations(), [] as [String; 0]);
    read(bench, &payments(), of.id).unwrap()
}

/// Reports the success of the one payment that was opened since the last call.
pub fn succeed(bench: &ReservationBench) -> BeginPayment {
    let [begun] = succeed_all(bench).try_into().unwrap();
    begun
}

pub fn succeed_all(bench: &ReservationBench) -> Vec<BeginPayment> {
    sent_except_recovery_records(bench).iter().map(|sent| report_success(bench, sent)).collect()
}

fn report_success(bench: &ReservationBench, sent: &bank::Command) -> BeginPayment {
    let bank::Command::BeginPayment(begun) = sent else { panic!("{sent:?}") };
    let Tender::AtHotel { method, invoice, by, value_date, .. } = begun.tender.clone() else { panic!() };
    let paid = PaymentSucceeded {
        reservation: begun.reservation,
        payment: begun.payment,
        amount: begun.payable.amount,
        method: Some(method),
        by: Some(by),
        invoice,
        payer: begun.payer,
        value_date,
    };
    bench.call(&payments(), paid).unwrap();
    assert_eq!(sent_except_recovery_records(bench), [], "nothing is refunded");
    begun.clone()
}

pub fn enter(bench: &ReservationBench, of: &Reservation, amount: i64) -> PaymentId {
    bench.sent::<Payments>();
    let value_date = Some(date("2020-11-02"));
    let request = RecordPayment { value_date, ..in_cash(of, Some(Money::new(amount, of.currency))) };
    bench.call(&staff(of.hotel), request).unwrap();
    succeed(bench).payment
}

pub fn voided(of: &Reservation, payment: PaymentId, replacement: Option<ReplacingPayment>) -> PaymentVoided {
    let by = Some("usr_manager".to_owned());
    PaymentVoided { reservation: of.id, payment, by, reason: "Wrong button".into(), replacement }
}

#[test]
fn any_amount_confirms_a_hold_and_an_excess_is_credit() {
    for (amount, balance) in [(100, 10_400), (11_000, -500)] {
        let bench = open();
        let booked = held(&bench);
        enter(&bench, &booked, amount);
        let found = now(&bench, &booked);
        assert_eq!((found.status(), found.balance()), (Status::Confirmed, balance));
        assert_eq!(found.billing.payments[0].value_date, Some(date("2020-11-02")));
        enter(&bench, &booked, 10_500);
        assert_eq!(now(&bench, &booked).balance(), balance - 10_500);
        cancel(&bench, &user("ann"), booked.id).unwrap();
        assert_eq!(refunds_ordered(&bench), []);
        enter(&bench, &booked, 700);
        assert_eq!(now(&bench, &booked).balance(), -amount - 11_200);
    }
}

#[test]
fn an_expired_hold_gets_its_rooms_again_or_else_credit() {
    for (is_sold_out, expected) in [(false, (Status::Confirmed, 5_500)), (true, (Status::Expired, -5_000))] {
        let bench = open();
        let late = held(&bench);
        bench.advance_secs(900);
        if is_sold_out {
            hold(&bench, &user("bob"), quote(&bench, nights(DAY, 1), 2)).unwrap();
        }
        enter(&bench, &late, 5_000);
        let found = now(&bench, &late);
        assert_eq!((found.status(), found.balance()), expected);
    }
}

#[test]
fn an_impossible_entry_is_refused_at_its_field() {
    let bench = open();
    let booked = held(&bench);
    let field = |request| match bench.call(&staff(booked.hotel), request) {
        Ok(PaymentOpening::Refused(bank::Refusal::Invalid(why))) => why.field(),
        other => panic!("{other:?}"),
    };
    let dollars: Currency = "USD".parse().unwrap();
    let amounts = [0, -1, i64::MAX].map(|amount| Money::new(amount, booked.currency));
    for amount in amounts.into_iter().chain([Money::new(100, dollars)]) {
        assert_eq!(field(in_cash(&booked, Some(amount))), "amount", "{amount:?}");
    }
    for day in [DAY, "1969-01-01"] {
        assert_eq!(
            field(RecordPayment { value_date: Some(date(day)), ..in_cash(&booked, None) }),
            "value_date"
        );
    }
}

#[test]
fn a_void_makes_the_amount_due_again_or_opens_its_replacement_once() {
    let (method, mode) = (HotelMethod::CardTerminal, BankMode::Live);
    let replacement = ReplacingPayment { method, mode, by: "usr_staff".into(), payer: None };
    for replacement in [None, Some(replacement)] {
        let bench = open();
        let booked = held(&bench);
        let payment = enter(&bench, &booked, 10_500);
        for _ in 0..2 {
            bench.call(&payments(), voided(&booked, payment, replacement.clone())).unwrap();
        }
        let found = now(&bench, &booked);
        assert_eq!((found.balance(), found.automatic_at(bench.now()).collectable), (10_500, 0));
        let line = found.folio.lines.last().unwrap();
        assert_eq!((line.by.as_deref(), line.reason.as_deref()), (Some("usr_manager"), Some("Wrong button")));
        if replacement.is_some() {
            succeed(&bench);
            let found = now(&bench, &booked);
            let new = found.billing.payments[1];
            assert_eq!(
                (found.balance(), new.method, new.value_date),
                (0, Some(method), Some(date("2020-11-02")))
            );
        }
        assert_eq!(sent_except_recovery_records(&bench), []);
    }
}

#[test]
fn the_replacement_of_a_deposit_leaves_nothing_to_staff() {
    let bench = open();
    let booked = held(&bench);
    let payment = enter(&bench, &booked, 4_000);
    let (method, mode) = (HotelMethod::CardTerminal, BankMode::Live);
    let replacement = ReplacingPayment { method, mode, by: "usr_staff".into(), payer: None };
    bench.call(&payments(), voided(&booked, payment, Some(replacement))).unwrap();
    assert_eq!(now(&bench, &booked).folio.left_to_staff, 4_000);
    succeed(&bench);
    let found = now(&bench, &booked);
    assert_eq!((found.balance(), found.folio.left_to_staff), (6_500, 0));
}

#[test]
fn both_sides_agree_after_one_has_lost_a_payment_or_its_void() {
    let bench = open();
    let booked = held(&bench);
    let (payment, method) = (PaymentId(1), HotelMethod::BankTransfer);
    let captured = |is_voided| CapturedPayment {
        payment,
        reservation: booked.id,
        captured: Money::new(11_000, booked.currency),
        refunds: RefundSums::default(),
        cancelled: false,
        paid_at: bench.now(),
        refunded_at: Vec::new(),
        paid_out: Vec::new(),
        entered: Some(EnteredPayment {
            method,
            by: None,
            invoice: None,
            payer: None,
            value_date: None,
            is_voided,
        }),
        changed_at: bench.now(),
        version: 1,
    };
    let differs = |is_voided| {
        let request = CompareCaptured { payments: vec![captured(is_voided)], until: bench.now() };
        !bench.call(&payments(), request).unwrap().differing.is_empty()
    };
    let reconcile =
        |is_voided| bench.call(&payments(), ReconcilePayment { payment: captured(is_voided) }).unwrap();
    assert!(!differs(true), "a payment that was lost with its void");
    for (is_voided, balance) in [(false, -500), (true, 10_500)] {
        assert!(differs(is_voided));
        reconcile(is_voided);
        let found = now(&bench, &booked);
        assert_eq!((found.balance(), found.billing.payments[0].method), (balance, Some(method)));
        assert!(!differs(is_voided));
    }
    bench.sent::<Payments>();
    reconcile(false);
    assert!(bench.sent::<Payments>().contains(&RestoreVoid { payment }.into()));
    assert_eq!(now(&bench, &booked).balance(), 10_500);
}

#[test]
fn the_void_of_a_stray_transfer_keeps_the_scheduled_charge() {
    let (bench, booked) = crate::collection::booked_with(crate::collection::DEPOSIT);
    let stray = enter(&bench, &booked, 14_700);
    bench.call(&payments(), voided(&booked, stray, None)).unwrap();
    bench.sent::<Payments>();
    crate::collection::go_to(&bench, "2026-12-18T12:00:00Z");
    crate::collection::charged(&bench, 14_700);
}
