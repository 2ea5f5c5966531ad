//! Payments that a hotel takes itself: receipts without the bank, refunds that staff pays out, and voids.

use crate::common::bench::*;
use crate::common::*;
use contracts::payments::*;
use contracts::reservations::{PaymentSucceeded, PaymentVoided, ReplacingPayment, Reservations};
use payments::Effect;

fn record(method: HotelMethod) -> BeginPayment {
    entered(method, None, false)
}

pub fn entered(method: HotelMethod, value_date: Option<domain::Date>, is_erased: bool) -> BeginPayment {
    let by = "usr_staff".into();
    let tender = Tender::AtHotel { method, mode: BankMode::Live, invoice: None, by, value_date, is_erased };
    BeginPayment { tender, ..by_card(&guest(), 1, 20_000) }
}

fn paid(bench: &PaymentBench) -> domain::PaymentId {
    let payment = deliver(bench, record(HotelMethod::Cash));
    bench.effects();
    bench.sent::<Reservations>();
    payment
}

#[test]
fn it_succeeds_with_a_receipt_and_without_the_bank() {
    let bench = bench();
    let kind = domain::MethodKind::Clearing;
    let named = domain::NamedMethod { id: "mb_way".into(), name: "MB WAY".into(), kind, active: true };
    let methods = [
        (HotelMethod::Cash, "Cash"),
        (HotelMethod::CardTerminal, "Card, at the hotel"),
        (named.to_method().unwrap(), "MB WAY"),
    ];
    for (n, (method, label)) in (1..).zip(methods) {
        let payment = deliver(&bench, BeginPayment { reservation: reservation(n), ..record(method) });
        let succeeded = PaymentSucceeded {
            reservation: reservation(n),
            payment,
            amount: euros(20_000),
            method: Some(method),
            by: Some("usr_staff".into()),
            invoice: None,
            payer: None,
            value_date: None,
        };
        assert_eq!(bench.sent::<Reservations>(), [succeeded.into()]);
        assert_eq!(bench.effects(), [Effect::MailReceipt { payment }], "nothing is requested from the bank");
        let found = bench.call(&staff(hotel()), GetPayment { payment }).unwrap();
        assert_eq!((found.status, found.method.as_deref()), (PaymentStatus::Succeeded, Some(label)));
        assert_eq!(found.receipt_number, Some(format!("R-{n:06}")));
        assert_eq!(found.test, Some(false));
    }
    assert_invariants(&bench);
}

#[test]
fn the_booker_does_not_get_the_payment_or_the_receipt_of_another_guest() {
    let bench = bench();
    let booker = guest();
    for (payer, is_shown) in [(domain::Payer::Booker, true), (domain::Payer::Guest(2), false)] {
        let mut request = BeginPayment { payer: Some(payer), ..record(HotelMethod::Cash) };
        request.payable.owner.clone_from(&booker.subject);
        let payment = deliver(&bench, request);
        assert!(bench.call(&staff(hotel()), GetReceipt { payment }).is_ok());
        assert_eq!(bench.call(&booker, GetReceipt { payment }).is_ok(), is_shown);
        assert_eq!(bench.call(&booker, GetPayment { payment }).is_ok(), is_shown);
    }
}

fn payout(payment: domain::PaymentId, amount: Option<i64>, method: Option<HotelMethod>) -> RequestRefund {
    RequestRefund { payment, amount, reason: "Noise".into(), method, expect: None }
}

/// The last report to reservations.
fn sums(bench: &PaymentBench) -> (RefundSums, Vec<PaidOut>) {
    match bench.sent::<Reservations>().pop() {
        Some(contracts::reservations::Command::RefundChanged(changed)) => (changed.sums, changed.paid_out),
        other => panic!("{other:?}"),
    }
}

#[test]
fn staff_pays_out_at_once_and_an_order_makes_nothing() {
    let (bench, desk) = (bench(), staff(hotel()));
    let payment = paid(&bench);
    let read = || bench.call(&desk, GetPayment { payment }).unwrap();
    bench.call(&desk, payout(payment, Some(5_000), None)).unwrap();
    assert_eq!(sums(&bench), (RefundSums { refunded: 5_000, ..RefundSums::default() }, vec![]));
    let before = read();
    assert_eq!((before.status, before.refund_receipts.len()), (PaymentStatus::PartiallyRefunded, 1));
    let (amount, reason) = (euros(20_000), RefundReason::Cancelled);
    let order = RefundPayment { payment, reservation: reservation(1), amount, reason };
    assert_eq!(bench.call(&from_reservations(), order), Ok(None));
    assert_eq!((read(), bench.sent::<Reservations>()), (before, vec![]));

    bench.call(&desk, payout(payment, None, Some(HotelMethod::BankTransfer))).unwrap();
    let paid_out = vec![PaidOut { method: HotelMethod::BankTransfer, amount: 15_000 }];
    assert_eq!(sums(&bench), (RefundSums { refunded: 20_000, ..RefundSums::default() }, paid_out));
    assert_eq!((read().status, read().attention), (PaymentStatus::Refunded, vec![]));
    let note = bench.call(&desk, GetRefundReceipt { payment, number: "RF-000002".into() }).unwrap();
    assert!(note.data_json.contains("method-bank-transfer"), "{}", note.data_json);
    assert!(bench.effects().is_empty(), "nothing is requested from the bank");
    let by_card = payout(succeeded(&bench, 2, 1_000), None, Some(HotelMethod::Cash));
    assert_eq!(bench.call(&desk, by_card), Err(Refusal::Invalid(InvalidField::PayoutMethod)));
    assert_invariants(&bench);
}

#[test]
fn it_has_its_value_date_and_succeeds_while_a_card_payment_is_open() {
    let (bench, desk) = (bench(), staff(hotel()));
    begin(&bench, 1);
    let value_date = Some("2026-11-02".parse().unwrap());
    let payment = deliver(&bench, entered(HotelMethod::BankTransfer, value_date, false));
    let found = bench.call(&desk, GetPayment { payment }).unwrap();
    assert_eq!(
        (found.status, found.value_date, found.refunds),
        (PaymentStatus::Succeeded, value_date, vec![])
    );
    let text = bench.call(&desk, GetReceipt { payment }).unwrap().text.unwrap();
    let row = text.lines().find(|line| line.contains("berweisung")).unwrap();
    assert!(row.contains("2026") && !row.contains(':'), "a date without a time: {row}");
    assert_invariants(&bench);
}

#[test]
fn the_payment_of_an_erased_guest_has_no_personal_data_and_no_mail() {
    let (bench, desk) = (bench(), staff(hotel()));
    let payment = deliver(&bench, entered(HotelMethod::Cash, None, true));
    assert_eq!(bench.effects(), []);
    bench.call(&desk, void(payment, None)).unwrap();
    let receipt = bench.call(&desk, GetReceipt { payment }).unwrap();
    assert!(receipt.data_json.contains(contracts::privacy::ERASED_NAME), "{}", receipt.data_json);
    assert_eq!(receipt.text, None);
    assert_eq!(bench.call(&desk, GetPayment { payment }).unwrap().void_reason.as_deref(), Some(""));
    assert_invariants(&bench);
}

fn void(payment: domain::PaymentId, replace_with: Option<HotelMethod>) -> VoidPayment {
    VoidPayment { payment, reason: "Wrong button".into(), replace_with, expect: None }
}

#[test]
fn a_void_marks_the_receipt_and_moves_no_money() {
    let (bench, desk) = (bench(), staff(hotel()));
    let payment = paid(&bench);
    let receipt = || bench.call(&desk, GetReceipt { payment }).unwrap();
    let issued = receipt();
    assert!(bench.needs_recent_sign_in(&desk, void(payment, None)));
    let colleague = protocol::Principal { subject: "usr_manager".into(), ..desk.clone() };
    for _ in 0..2 {
        assert_eq!(bench.call(&colleague, void(payment, Some(HotelMethod::CardTerminal))), Ok(()));
    }
    let another = void(payment, Some(HotelMethod::BankTransfer));
    assert_eq!(bench.call(&colleague, another), Err(Refusal::AlreadyVoided));
    let (method, mode) = (HotelMethod::CardTerminal, BankMode::Live);
    let voided = PaymentVoided {
        reservation: reservation(1),
        payment,
        by: Some("usr_manager".into()),
        reason: "Wrong button".into(),
        replacement: Some(ReplacingPayment { method, mode, by: "usr_staff".into(), payer: None }),
    };
    assert_eq!(
        (bench.sent::<Reservations>(), bench.effects()),
        (vec![voided.into()], vec![payments::Effect::MailVoid { payment }])
    );
    let found = bench.call(&desk, GetPayment { payment }).unwrap();
    assert_eq!((found.status, found.refunded, found.refund_receipts), (PaymentStatus::Voided, 0, vec![]));
    let booker = protocol::Principal { subject: "cli_partner".into(), ..guest() };
    let shown = bench.call(&booker, GetPayment { payment }).unwrap().void_reason;
    assert_eq!((found.void_reason.as_deref(), shown.as_deref()), (Some("Wrong button"), Some("")));
    assert_eq!(receipt().text, issued.text);
    assert!(receipt().data_json.contains("STORNIERT") && !issued.data_json.contains("STORNIERT"));
    assert_eq!(bench.call(&desk, payout(payment, None, None)), Err(Refusal::NotRefundable));
    assert_invariants(&bench);
}

#[test]
fn only_an_entered_payment_without_refunds_is_voided() {
    let (bench, desk) = (bench(), staff(hotel()));
    let payment = paid(&bench);
    let other_hotel = staff(domain::HotelId::of_reference("other"));
    assert_eq!(bench.call(&other_hotel, void(payment, None)), Err(Refusal::NoSuchPayment));
    let no_reason = VoidPayment { reason: " ".into(), ..void(payment, None) };
    assert_eq!(
        bench.call(&desk, no_reason),
        Err(Refusal::Invalid(InvalidField::VoidReason { chars_max: 200 }))
    );
    let same = void(payment, Some(HotelMethod::Cash));
    assert_eq!(bench.call(&desk, same), Err(Refusal::Invalid(InvalidField::SameMethod)));
    bench.call(&desk, payout(payment, Some(1), None)).unwrap();
    for payment in [payment, succeeded(&bench, 2, 1_000)] {
        assert_eq!(bench.call(&desk, void(payment, None)), Err(Refusal::NotVoidable));
    }
}

/// Moves 5,000 of an untouched payment of 20,000 to the second booking.
fn moved(source: domain::PaymentId, others: Vec<(domain::PaymentId, i64)>) -> BeginPayment {
    let tender = Tender::Credit { source, left: 20_000, others, by: "usr_staff".into(), is_erased: false };
    BeginPayment { tender, ..by_card(&guest(), 2, 5_000) }
}

#[test]
fn two_payments_of_a_booking_do_not_pay_out_the_same_credit() {
    let (bench, desk) = (bench(), staff(hotel()));
    let (first, second) = (paid(&bench), paid(&bench));
    let checked = |payment| {
        let check = CheckRefund { payment, amount: Some(600), method: None, expect: None };
        let expect = Some(bench.call(&desk, check).unwrap());
        RequestRefund { expect, ..payout(payment, Some(600), None) }
    };
    let (one, other) = (checked(first), checked(second));
    bench.call(&desk, one).unwrap();
    assert_eq!(bench.call(&desk, other), Err(Refusal::Changed));
    assert_eq!(checked(second).expect.unwrap().others, [(first, 19_400)]);
    for (seen, status) in [(20_000, PaymentStatus::Failed), (19_400, PaymentStatus::Succeeded)] {
        let payment = deliver(&bench, moved(second, vec![(first, seen)]));
        assert_eq!(bench.call(&desk, GetPayment { payment }).unwrap().status, status);
    }
    assert_eq!(bench.call(&desk, GetPayment { payment: second }).unwrap().refunded, 5_000);
    assert_invariants(&bench);
}

#[test]
fn credit_moves_in_one_turn_without_the_bank_and_a_void_takes_it_back() {
    use contracts::reservations::Command;
    let (bench, desk) = (bench(), staff(hotel()));
    let source = succeeded(&bench, 1, 20_000);
    let read = |payment| bench.call(&desk, GetPayment { payment }).unwrap();
    let move_credit = || deliver(&bench, moved(source, Vec::new()));
    bench.effects();
    bench.sent::<Reservations>();
    let begin = moved(source, Vec::new());
    let payment = deliver(&bench, begin.clone());
    // The outbox repeats it after a crash.
    deliver(&bench, begin);
    let method = HotelMethod::MovedCredit;
    let sent = bench.sent::<Reservations>();
    let paid_out = [PaidOut { method, amount: 5_000 }];
    assert!(sent.iter().any(|one| matches!(one, Command::RefundChanged(out) if out.paid_out == paid_out)));
    assert!(
        sent.iter().any(|one| matches!(one, Command::PaymentSucceeded(new) if new.method == Some(method)))
    );
    assert_eq!((bench.effects(), read(source).refunded), (vec![Effect::MailReceipt { payment }], 5_000));
    // The reservation has not seen the first move yet.
    let second = move_credit();
    assert_eq!((read(second).status, read(source).refunded), (PaymentStatus::Failed, 5_000));

    assert_eq!(bench.call(&desk, void(payment, Some(HotelMethod::Cash))), Err(Refusal::NotVoidable));
    let mut onward = moved(payment, Vec::new());
    let Tender::Credit { left, .. } = &mut onward.tender else { panic!() };
    *left = 5_000;
    let onward = deliver(&bench, onward);
    assert_eq!(bench.call(&desk, void(payment, None)), Err(Refusal::CreditMovedOn));
    bench.call(&desk, void(onward, None)).unwrap();
    bench.sent::<Reservations>();
    bench.call(&desk, void(payment, None)).unwrap();
    let sent = bench.sent::<Reservations>();
    assert!(
        sent.iter()
            .any(|one| matches!(one, Command::RefundChanged(back) if back.sums == RefundSums::default()))
    );
    let found = read(source);
    assert_eq!((found.refunded, found.attention, found.refund_receipts.len()), (0, vec![], 2));

    let third = move_credit();
    bench.call(&desk, payout(third, None, None)).unwrap();
    assert_eq!(read(third).refunds[0].settled_with, Some(HotelMethod::BankTransfer));
    assert_invariants(&bench);
}

#[test]
fn a_void_that_was_lost_is_restored() {
    let bench = bench();
    let payment = paid(&bench);
    bench.call(&from_reservations(), RestoreVoid { payment }).unwrap();
    let all = ListCaptured { from: protocol::Timestamp(0), until: bench.now(), after: None };
    let captured = bench.call(&own(), all).unwrap();
    assert_eq!((captured[0].is_voided(), captured[0].left()), (true, 0));
    assert_eq!(bench.sent::<Reservations>(), []);
}

#[test]
fn a_repeated_event_is_recorded_once() {
    let (bench, paid) = (bench(), record(HotelMethod::Cash));
    let payment = deliver(&bench, paid.clone());
    bench.sent::<Reservations>();
    bench.call(&from_reservations(), paid).unwrap();
    assert_eq!(bench.sent::<Reservations>(), []);
    let found = bench.call(&staff(hotel()), GetPayment { payment }).unwrap();
    assert_eq!(found.status, PaymentStatus::Succeeded);
    assert_invariants(&bench);
}

#[test]
fn an_imported_payment_has_no_receipt_and_staff_pays_out_its_refunds() {
    for method in [Some(HotelMethod::Cash), None] {
        let (bench, payment, desk) = (bench(), domain::PaymentId(reservation(1).0), staff(hotel()));
        let request = ImportPayment {
            value_date: None,
            void_reason: None,
            payment,
            reservation: reservation(1),
            payable: payable(euros(20_000)),
            method,
            invoice: None,
            payer: None,
            is_test: false,
            paid_at: bench.now(),
            refunded: 1_000,
            refunded_at: bench.now(),
            owed: 4_000,
            reason: RefundReason::Changed,
            paid_out: Vec::new(),
            disputes: DisputeSums::default(),
        };
        for owed in [19_001, 4_000, 5_000] {
            bench.call(&from_reservations(), ImportPayment { owed, ..request.clone() }).unwrap();
        }
        let read = || bench.call(&desk, GetPayment { payment }).unwrap();
        assert_eq!((read().receipt_number, read().attention), (None, vec![Attention::RefundFailed]));
        let (refund, note) = (read().refunds[1].id, "In cash".to_owned());
        bench
            .call(&desk, SettleRefund { payment, refund, note, method: None, expect: None, checked: None })
            .unwrap();
        assert_eq!((read().refunded, read().attention), (5_000, vec![]));
        let (amount, reason) = (euros(20_000), RefundReason::Cancelled);
        let rest = RefundPayment { payment, reservation: reservation(1), amount, reason };
        assert_eq!(bench.call(&from_reservations(), rest), Ok(None));
        bench.call(&desk, payout(payment, None, None)).unwrap();
        assert_eq!((read().refunded, read().attention), (20_000, vec![]));
        assert_eq!(bench.effects(), [], "nothing is requested from the bank");
        assert_invariants(&bench);
    }
}

#[test]
fn the_refund_of_an_imported_payment_waits_until_staff_decides_its_dispute() {
    for (is_won, lost, paid_out) in
        [(true, 0, Ok(())), (false, 20_000, Err(Refusal::MoreThanLeft { left: 0 }))]
    {
        let (bench, payment, desk) = (bench(), domain::PaymentId(reservation(1).0), staff(hotel()));
        let (amount, status) = (euros(20_000), DisputeStatus::NeedsResponse);
        let current = Some(DisputeState { amount, status, is_inquiry: false, respond_by: None });
        let open = DisputeSums { withheld: 20_000, lost: 0, blocks_refunds: true, current };
        let request = ImportPayment {
            value_date: None,
            void_reason: None,
            payment,
            reservation: reservation(1),
            payable: payable(amount),
            method: None,
            invoice: None,
            payer: None,
            is_test: false,
            paid_at: bench.now(),
            refunded: 0,
            refunded_at: bench.now(),
            owed: 0,
            reason: RefundReason::Changed,
            paid_out: Vec::new(),
            disputes: open,
        };
        bench.call(&from_reservations(), request).unwrap();
        let pay_out = || bench.call(&desk, payout(payment, None, None)).map(drop);
        assert_eq!(pay_out(), Err(Refusal::Disputed));
        assert_eq!(bench.call(&desk, GetPayment { payment }).unwrap().attention, [Attention::Disputed]);
        let decide = |is_won| bench.call(&desk, DecideDispute { payment, is_won, expect: None });
        assert_eq!((decide(is_won), decide(is_won)), (Ok(()), Ok(())));
        let disputes = sums(&bench).0.disputes;
        assert_eq!((disputes.withheld, disputes.lost, pay_out()), (0, lost, paid_out));
        assert_eq!(decide(!is_won).is_ok(), !is_won, "only a loss can be reversed");
        assert_invariants(&bench);
    }
}
