//! Methods that the hotel names, cash rounding, and credit that moves to another booking.

use contracts::payments::{self as bank, BeginPayment, HotelMethod, NotPayable, Payments, Tender};
use contracts::reservations::{
    AdjustmentKind, BeyondCredit, FolioItem, GetBalances, InvalidField, LedgerAccount, MoveCredit,
    PaymentOpening, PaymentSucceeded, PrepareRefund, RecordPayment, RefundChanged, Refusal, Reservation,
};
use domain::{Liability, MethodKind, Money, NamedMethod, PaymentId};

use crate::adjustments::adjustments;
use crate::change_stay::change;
use crate::common::*;
use crate::entered_payments::{enter, now, succeed, voided};
use crate::open_payment::in_cash;
use crate::postings::refund_of;
use crate::rooms::clerk;

const DAY: &str = "2026-12-24";

/// A hold of 105.00.
fn held(bench: &ReservationBench, guest: &str) -> Reservation {
    hold(bench, &user(guest), quote(bench, nights(DAY, 1), 1)).unwrap()
}

fn balance(bench: &ReservationBench, account: &LedgerAccount) -> i64 {
    let request = GetBalances { hotel: hotel().id, date: date(DAY), ledger: None, after: None, limit: 1 };
    let accounts = bench.call(&clerk(), request).unwrap().accounts;
    accounts.iter().filter(|one| one.account == *account).map(|one| one.amount).sum()
}

#[test]
fn a_named_method_has_the_account_of_its_kind_and_outlasts_its_removal() {
    let bench = open();
    let kinds = [("twint", MethodKind::Clearing), ("till", MethodKind::Cash), ("gift", MethodKind::Voucher)];
    let named =
        kinds.map(|(id, kind)| NamedMethod { id: id.into(), name: id.to_uppercase(), kind, active: true });
    change_hotel(&bench, |hotel| hotel.payment_methods = named.to_vec()).unwrap();
    let booked = held(&bench, "ann");
    let pay = |method, amount| {
        bench.sent::<Payments>();
        let request = RecordPayment { method, ..in_cash(&booked, Some(Money::new(amount, booked.currency))) };
        bench.call(&staff(booked.hotel), request).unwrap()
    };
    for (one, amount) in named.iter().zip([1_000, 2_000, 3_000]) {
        pay(one.to_method().unwrap(), amount);
        succeed(&bench);
    }
    change_hotel(&bench, |hotel| hotel.payment_methods.clear()).unwrap();
    for method in [named[0].to_method().unwrap(), HotelMethod::MovedCredit] {
        assert_eq!(pay(method, 100), PaymentOpening::NotPayable(NotPayable::NoSuchMethod));
    }
    assert_eq!(now(&bench, &booked).billing.payments[0].method.unwrap().label(), "TWINT");
    let accounts = [
        LedgerAccount::Clearing { method: "twint".into() },
        LedgerAccount::Cash,
        LedgerAccount::Liability { kind: Liability::Vouchers },
    ];
    assert_eq!(accounts.map(|account| balance(&bench, &account)), [1_000, 2_000, 3_000]);
}

/// The balance, and the sum of the write-offs.
fn rounding(bench: &ReservationBench, of: &Reservation) -> (i64, i64) {
    let found = now(bench, of);
    (found.balance(), found.folio.sum(FolioItem::is_write_off))
}

#[test]
fn cash_that_settles_the_balance_is_rounded_until_it_is_voided() {
    // A first payment leaves 100.03 or 100.02.
    for (first, amount, expected) in [(497, 10_005, (0, 2)), (498, 10_000, (0, -2)), (497, 10_000, (3, 0))] {
        let bench = open();
        change_hotel(&bench, |hotel| hotel.cash_step_amount = Some(5)).unwrap();
        let booked = held(&bench, "ann");
        enter(&bench, &booked, first);
        let payment = enter(&bench, &booked, amount);
        assert_eq!(rounding(&bench, &booked), expected);
        bench.call(&payments(), voided(&booked, payment, None)).unwrap();
        assert_eq!(rounding(&bench, &booked), (10_500 - first, 0));
    }
}

#[test]
fn credit_that_is_paid_out_in_cash_is_rounded() {
    let bench = open();
    change_hotel(&bench, |hotel| hotel.cash_step_amount = Some(5)).unwrap();
    let booked = held(&bench, "ann");
    let payment = enter(&bench, &booked, 11_503);
    let request = refund_of(&now(&bench, &booked), 0, 1_005, None);
    let by_transfer = PrepareRefund { method: Some(HotelMethod::BankTransfer), ..request.clone() };
    let credit = Money::new(1_003, booked.currency);
    assert_eq!(bench.call(&clerk(), by_transfer), Err(Refusal::BeyondCredit { credit }));
    assert_eq!(bench.call(&clerk(), request).map(|prepared| prepared.amount), Ok(1_005));
    report_refunds(&bench, &booked, payment.0, refunded(1_005));
    assert_eq!((rounding(&bench, &booked), now(&bench, &booked).folio.left_to_staff), ((0, -2), 0));
}

#[test]
fn an_unreported_refund_of_another_payment_uses_up_the_credit() {
    let bench = open();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 1));
    let other = enter(&bench, &booked, 600);
    let request = |left| PrepareRefund {
        others: vec![(other, left)],
        ..refund_of(&now(&bench, &booked), 0, 600, None)
    };
    assert_eq!(bench.call(&clerk(), request(600)).map(|prepared| prepared.amount), Ok(600));
    let credit = Money::new(200, booked.currency);
    assert_eq!(bench.call(&clerk(), request(200)), Err(Refusal::BeyondCredit { credit }));
}

#[test]
fn an_automatic_refund_leaves_out_a_payout_that_staff_is_making() {
    // The payment of which staff refunds 600, whether that ends before the change, and the total that is then ordered for the card.
    for (index, is_reported, ordered) in [(0, false, 9_900), (0, true, 9_900), (1, false, 10_500)] {
        let (bench, ann) = (open(), user("ann"));
        let booked = hold(&bench, &ann, quote(&bench, nights(DAY, 3), 1)).unwrap();
        let cash = enter(&bench, &booked, 1_000);
        open_payment(&bench, booked.id, 7);
        pay_sum(&bench, &booked, 7, Money::new(30_500, booked.currency));
        let paid = now(&bench, &booked);
        assert_eq!(
            bench
                .call(&clerk(), refund_of(&paid, index, 600, Some(BeyondCredit::DueAgain)))
                .map(|prepared| prepared.amount),
            Ok(600)
        );
        if is_reported {
            report_refunds(&bench, &paid, cash.0, refunded(600));
        }
        bench.sent::<Payments>();
        change(&bench, &ann, &now(&bench, &booked), nights(DAY, 2), 1).unwrap();
        assert_eq!(refunds_ordered(&bench), [(7, ordered, bank::RefundReason::Changed)]);
    }
}

#[test]
fn the_credit_of_a_card_payment_moves_and_comes_back() {
    let bench = open();
    let from = confirmed(&bench, &user("ann"), nights(DAY, 1));
    let to = held(&bench, "bob");
    enter(&bench, &to, 500);
    let other = enter(&bench, &from, 4_000);
    let source = PaymentId(from.id.0);
    let request =
        |amount, to: &Reservation| MoveCredit { reservation: from.id, payment: source, amount, to: to.id };
    let too_much = InvalidField::Amount { min: 1, max: 4_000, increment: 1 };
    assert_eq!(bench.call(&clerk(), request(Some(4_001), &to)), Err(Refusal::Invalid(too_much)));
    assert_eq!(
        bench.call(&clerk(), request(None, &from)),
        Ok(PaymentOpening::NotPayable(NotPayable::NotForCredit))
    );
    bench.call(&clerk(), request(None, &to)).unwrap();
    let sent = sent_except_recovery_records(&bench);
    let [bank::Command::BeginPayment(BeginPayment { payment, payable, tender, .. })] = &sent[..] else {
        panic!("{sent:?}")
    };
    let Tender::Credit { left, others, .. } = tender else { panic!("{tender:?}") };
    assert_eq!((*left, others.clone()), (10_500, vec![(other, 4_000)]));

    let method = HotelMethod::MovedCredit;
    let state = || {
        let clearing = balance(&bench, &LedgerAccount::MovedCredit);
        (now(&bench, &from).balance(), now(&bench, &to).balance(), clearing)
    };
    let report = |amount: i64| {
        let changed = RefundChanged {
            reservation: from.id,
            payment: source,
            refund: domain::RefundId(1),
            amount: Money::new(amount, from.currency),
            status: bank::RefundStatus::Succeeded,
            sums: refunded(amount),
            by: Some("usr_staff".into()),
            paid_out: Vec::from_iter((amount > 0).then_some(bank::PaidOut { method, amount })),
            is_at_bank: false,
        };
        bench.call(&payments(), changed).unwrap();
    };
    report(4_000);
    let paid = PaymentSucceeded {
        reservation: to.id,
        payment: *payment,
        amount: payable.amount,
        method: Some(method),
        by: None,
        invoice: None,
        payer: None,
        value_date: None,
    };
    bench.call(&payments(), paid).unwrap();
    assert_eq!((state(), balance(&bench, &LedgerAccount::CardClearing)), ((0, 6_000, 0), 10_500));

    bench.call(&payments(), voided(&to, *payment, None)).unwrap();
    report(0);
    let lines = now(&bench, &from).folio.lines;
    let moves = lines.iter().filter(|line| line.item == FolioItem::Refund { payment: source, is_move: true });
    assert_eq!(moves.map(|line| line.amount).collect::<Vec<_>>(), [4_000, -4_000]);
    let mut listed = adjustments(&bench);
    listed.sort_unstable();
    assert_eq!(listed, [(AdjustmentKind::Reversal, 4_000), (AdjustmentKind::MovedCredit, 4_000)]);
    assert_eq!((state(), now(&bench, &from).totals().credit), ((-4_000, 10_000, 0), 4_000));
    assert_eq!(refunds_ordered(&bench), []);
}
