//! Each posting does one thing: payouts, goodwill, refunds at the bank, write-offs and voids.

use contracts::payments::{HotelMethod, RefundReason, RefundStatus};
use contracts::reservations::{
    AuditTask, BeyondCredit, ExplainRefund, FolioItem, GetInvoice, InvalidField, InvoiceCompany,
    InvoiceStatus, NewLine, NoShow, Payer, PaymentVoided, PostLine, PostedLine, PrepareRefund, RefundChanged,
    Refusal, Reservation, WriteOff, WriteOffKind,
};
use domain::{Cancellation, Money, PaymentId, RefundId};

use crate::change_stay::{change, check};
use crate::common::*;
use crate::companies::{DAY, book, with_company};
use crate::discounts::{now, plain, post, reverse, spa};
use crate::folio::unpaid;
use crate::invoices::{receive, to_company};
use crate::night_audit::tasks;
use crate::rooms::clerk;

/// The first step of a refund of the payment with this index.
pub fn refund_of(
    of: &Reservation,
    index: usize,
    amount: i64,
    beyond_credit: Option<BeyondCredit>,
) -> PrepareRefund {
    let payment = &of.billing.payments[index];
    PrepareRefund {
        reservation: of.id,
        payment: payment.id,
        amount: Some(amount),
        left: payment.left(),
        others: Vec::new(),
        method: None,
        beyond_credit,
        lines: Vec::new(),
        reason: None,
        allows_overdraft: false,
    }
}

/// Both steps of a refund by staff. `of` is the present version.
pub fn refund(bench: &ReservationBench, of: &Reservation, request: PrepareRefund) -> Result<(), Refusal> {
    let payment = *of.billing.payments.iter().find(|payment| payment.id == request.payment).unwrap();
    let amount = bench.call(&clerk(), request)?.amount;
    report_refunds(bench, of, payment.id.0, refunded(payment.given_back() + amount));
    Ok(())
}

/// Staff refunds a part of the first payment, with a discount as far as it exceeds the credit.
pub fn goodwill(bench: &ReservationBench, of: &Reservation, amount: i64, lines: &[u32]) {
    let found = now(bench, of);
    let request =
        PrepareRefund { lines: lines.to_vec(), ..refund_of(&found, 0, amount, Some(BeyondCredit::Discount)) };
    refund(bench, &found, request).unwrap();
}

pub fn write_off(
    bench: &ReservationBench,
    of: &Reservation,
    amount: i64,
    kind: WriteOffKind,
) -> Result<PostedLine, Refusal> {
    let amount = Money::new(amount, of.currency);
    bench.call(
        &clerk(),
        WriteOff { reservation: of.id, amount, kind, reason: None, payer: None, expect: None },
    )
}

pub fn voided(of: &Reservation, payment: u128) -> PaymentVoided {
    let reason = "Wrong button".to_owned();
    PaymentVoided { reservation: of.id, payment: PaymentId(payment), by: None, reason, replacement: None }
}

/// A booking at 107 a night that is paid at the hotel.
fn at_the_desk(length: i32) -> (ReservationBench, Reservation) {
    let bench = open_with(with_other_vat(plain()));
    let booked = unpaid(&bench, length);
    (bench, booked)
}

fn invoice(bench: &ReservationBench, of: &Reservation) -> InvoiceStatus {
    bench.call(&clerk(), to_company(of, None)).unwrap()
}

/// The open amount of an invoice, which must be valid.
#[track_caller]
fn open_amount(bench: &ReservationBench, issued: &InvoiceStatus) -> i64 {
    check(bench);
    let status = bench.call(&clerk(), GetInvoice { invoice: issued.invoice.content.id }).unwrap().status;
    assert_eq!(status.credit_note, None);
    status.open
}

/// Two nights were paid in cash, and are cut to one.
fn with_cash_to_pay_out() -> (ReservationBench, Reservation) {
    let (bench, booked) = at_the_desk(2);
    receive(&bench, &booked, 1, HotelMethod::Cash, 21_400);
    let shorter = change(&bench, &clerk(), &booked, nights(DAY, 1), 1).unwrap();
    assert_eq!((shorter.change.refund, refunds_ordered(&bench)), (10_700, vec![]));
    let found = shorter.reservation;
    assert_eq!(
        (found.balance(), found.credit_return(Payer::Booker, &found.booker_totals()).by_staff),
        (-10_700, 10_700)
    );
    assert_eq!(tasks(&bench, &found), [AuditTask::OwedToGuest]);
    (bench, found)
}

#[test]
fn a_payout_settles_the_credit_and_leaves_the_revenue() {
    let (bench, found) = with_cash_to_pay_out();
    let credit = Money::new(10_700, found.currency);
    assert_eq!(
        refund(&bench, &found, refund_of(&found, 0, 10_701, None)),
        Err(Refusal::BeyondCredit { credit })
    );
    refund(&bench, &found, refund_of(&found, 0, 10_700, None)).unwrap();
    let totals = now(&bench, &found).totals();
    assert_eq!((totals.charges, totals.paid, totals.balance), (10_700, 10_700, 0));
    assert_eq!(tasks(&bench, &found), []);
}

#[test]
fn credit_that_was_not_paid_out_pays_for_later_charges_and_the_invoice_asks_for_the_balance() {
    let (bench, found) = with_cash_to_pay_out();
    assert_eq!(post(&bench, &found, spa(15_000)).unwrap().reservation.balance(), 4_300);
    assert_eq!(tasks(&bench, &found), []);
    let issued = invoice(&bench, &found);
    assert_eq!((issued.invoice.content.due(), issued.open), (4_300, 4_300));
    assert_eq!(receive(&bench, &found, 2, HotelMethod::Cash, 4_300).balance(), 0);
    assert_eq!(open_amount(&bench, &issued), 0);
}

#[test]
fn a_discount_on_the_fee_of_a_company_is_the_company_s() {
    let (bench, of) = with_company();
    change_hotel(&bench, |hotel| hotel.vat_on_fees = true).unwrap();
    let booked = book(&bench, &of, DAY, 1);
    bench.set_now(at("2026-12-24T20:00:00Z"));
    assert_eq!(bench.call(&clerk(), NoShow::all(booked.id)).unwrap().penalty(), 8_560);
    let found = post(&bench, &booked, NewLine::discount(4_280, &[])).unwrap().reservation;
    let balances = Vec::from_iter(found.folio.balances());
    assert_eq!(balances, [(Payer::Booker, 0), (Payer::Company(of.id), 4_280)]);
    let request = InvoiceCompany {
        hotel: of.hotel,
        company: of.id,
        until: date("2027-12-31"),
        reservation: None,
        is_test: false,
        letterhead: "{}".into(),
    };
    let content = bench.call(&clerk(), request).unwrap().invoice.content;
    assert_eq!(
        (content.total, content.vat_total(), found.folio.taxes(|_| true)[0].amount),
        (4_280, 280, 280)
    );
    check(&bench);
}

#[test]
fn after_goodwill_a_cancellation_refunds_the_rest_or_keeps_it() {
    for (policy, fee, expected) in
        [(Cancellation::new(Some(24), 80), 0, 20_000), (Cancellation::new(None, 100), 20_000, 0)]
    {
        let mut hotel = plain();
        let plan = &mut hotel.room_types[0].rate_plans[0];
        (plan.amount, plan.cancellation) = (10_000, policy);
        let (bench, ann) = (open_with(hotel), user("ann"));
        let paid = confirmed(&bench, &ann, nights(DAY, 3));
        goodwill(&bench, &paid, 10_000, &[]);
        let found = now(&bench, &paid);
        assert_eq!(
            (found.folio.discount(), found.balance(), found.refund_at(bench.now()).amount),
            (10_000, 0, expected)
        );
        let cancelled = cancel(&bench, &ann, paid.id).unwrap();
        assert_eq!((cancelled.penalty(), cancelled.balance()), (fee, -expected));
        // An order is for the total of a payment's refunds.
        let order = (expected > 0).then_some((paid.id.0, 30_000, RefundReason::Cancelled));
        assert_eq!(refunds_ordered(&bench), Vec::from_iter(order));
        check(&bench);
    }
}

#[test]
fn a_discount_lapses_with_its_nights() {
    let (bench, booked) = at_the_desk(3);
    post(&bench, &booked, NewLine::discount(3_000, &[])).unwrap();
    change(&bench, &clerk(), &booked, nights(DAY, 2), 1).unwrap();
    let found = now(&bench, &booked);
    assert_eq!((found.folio.discount(), found.balance()), (2_000, 19_400));
}

#[test]
fn a_refund_at_the_bank_beyond_the_credit_is_a_task_and_is_never_collected() {
    for (beyond_credit, discount, balance) in
        [(BeyondCredit::Discount, 5_000, 0), (BeyondCredit::DueAgain, 0, 5_000)]
    {
        let bench = open_with(plain());
        let paid = confirmed(&bench, &user("ann"), nights(DAY, 2));
        let (reservation, payment) = (paid.id, PaymentId(paid.id.0));
        let changed = RefundChanged {
            reservation,
            payment,
            refund: RefundId(1),
            amount: Money::new(5_000, paid.currency),
            status: RefundStatus::Succeeded,
            sums: refunded(5_000),
            by: None,
            paid_out: Vec::new(),
            is_at_bank: true,
        };
        bench.call(&payments(), changed).unwrap();
        let state = || {
            let found = now(&bench, &paid);
            (
                found.folio.discount(),
                found.balance(),
                found.automatic_at(bench.now()).collectable,
                tasks(&bench, &paid),
            )
        };
        assert_eq!(state(), (0, 5_000, 0, vec![AuditTask::UnexplainedRefund]));
        for _ in 0..2 {
            bench
                .call(
                    &clerk(),
                    ExplainRefund { reservation, payment, beyond_credit, reason: None, expect: None },
                )
                .unwrap();
            assert_eq!(state(), (discount, balance, 0, vec![]));
        }
    }
}

#[test]
fn a_write_off_closes_an_invoice_and_its_reversal_opens_it() {
    let (bench, booked) = at_the_desk(1);
    let issued = invoice(&bench, &booked);
    receive(&bench, &booked, 1, HotelMethod::BankTransfer, 10_500);
    let too_much = InvalidField::Amount { min: 1, max: 200, increment: 1 };
    assert_eq!(write_off(&bench, &booked, 201, WriteOffKind::BankFee), Err(Refusal::Invalid(too_much)));
    let PostedLine { reservation, number } = write_off(&bench, &booked, 200, WriteOffKind::BankFee).unwrap();
    assert_eq!((reservation.balance(), reservation.has_outdated_invoice()), (0, false));
    assert_eq!(reservation.folio.taxes(|_| true), booked.folio.taxes(|_| true));
    // A later charge is not on that invoice.
    post(&bench, &booked, spa(1_190)).unwrap();
    assert_eq!(open_amount(&bench, &issued), 0);
    assert_eq!(invoice(&bench, &booked).invoice.content.due(), 1_190);
    reverse(&bench, &booked, number).unwrap();
    assert_eq!(open_amount(&bench, &issued), 200);
}

#[test]
fn an_invoice_does_not_ask_for_an_amount_that_is_written_off() {
    let (bench, booked) = at_the_desk(1);
    receive(&bench, &booked, 1, HotelMethod::Cash, 10_000);
    write_off(&bench, &booked, 700, WriteOffKind::BadDebt).unwrap();
    let issued = invoice(&bench, &booked);
    let content = &issued.invoice.content;
    assert_eq!((content.total, content.paid, content.written_off, content.due()), (10_700, 10_000, 700, 0));
    assert_eq!((content.payments.len(), content.vat_total(), open_amount(&bench, &issued)), (1, 700, 0));
}

#[test]
fn money_that_comes_after_all_takes_a_write_off_back() {
    let (bench, booked) = at_the_desk(1);
    bench.set_now(at("2026-12-24T20:00:00Z"));
    bench.call(&clerk(), NoShow::all(booked.id)).unwrap();
    assert!(tasks(&bench, &booked).contains(&AuditTask::OpenBalance));
    write_off(&bench, &booked, 8_560, WriteOffKind::BadDebt).unwrap();
    assert!(!tasks(&bench, &booked).contains(&AuditTask::OpenBalance));
    let found = receive(&bench, &booked, 1, HotelMethod::BankTransfer, 4_000);
    assert_eq!((found.folio.sum(FolioItem::is_write_off), found.balance()), (-4_560, 0));
    check(&bench);
}

#[test]
fn the_booker_s_excess_takes_back_the_write_off_of_another_guest() {
    let (bench, booked) = at_the_desk(1);
    let (reservation, payer) = (booked.id, Some(Payer::Guest(1)));
    bench.call(&clerk(), PostLine { payer, ..PostLine::new(reservation, spa(5_000)) }).unwrap();
    write_off(&bench, &booked, 10_700, WriteOffKind::BadDebt).unwrap();
    write_off(&bench, &booked, 5_000, WriteOffKind::BadDebt).unwrap();
    let found = receive(&bench, &booked, 1, HotelMethod::Cash, 15_700);
    assert_eq!((found.folio.sum(FolioItem::is_write_off), found.totals().credit, found.balance()), (0, 0, 0));
    check(&bench);
}

#[test]
fn a_void_opens_only_the_invoice_that_listed_its_payment() {
    let (bench, booked) = at_the_desk(1);
    receive(&bench, &booked, 1, HotelMethod::Cash, 10_700);
    let room = invoice(&bench, &booked);
    post(&bench, &booked, spa(1_190)).unwrap();
    receive(&bench, &booked, 2, HotelMethod::Cash, 1_190);
    let extra = invoice(&bench, &booked);
    let open = || [&room, &extra].map(|issued| open_amount(&bench, issued));
    assert_eq!(open(), [0, 0]);
    bench.call(&payments(), voided(&booked, 1)).unwrap();
    let found = now(&bench, &booked);
    assert_eq!(
        (open(), found.balance(), found.folio.discount(), found.refund()),
        ([10_700, 0], 10_700, 0, None)
    );
    receive(&bench, &booked, 3, HotelMethod::CardTerminal, 10_700);
    assert_eq!(open(), [0, 0]);
}
