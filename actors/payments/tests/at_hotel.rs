//! Payments that a hotel takes itself: receipts without the bank, and refunds that staff pays out.

use crate::common::bench::*;
use crate::common::*;
use contracts::payments::*;
use contracts::reservations::{PaymentSucceeded, Reservations};
use payments::Effect;

fn record(method: HotelMethod) -> BeginPayment {
    let tender = Tender::AtHotel { method, mode: BankMode::Live, invoice: None, by: "usr_staff".into() };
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
    for (method, label) in [(HotelMethod::Cash, "Cash"), (HotelMethod::CardTerminal, "Card, at the hotel")] {
        let n = method as u64 + 1;
        let payment = deliver(&bench, BeginPayment { reservation: reservation(n), ..record(method) });
        let succeeded = PaymentSucceeded {
            reservation: reservation(n),
            payment,
            amount: euros(20_000),
            method: Some(method),
            by: Some("usr_staff".into()),
            invoice: None,
            payer: None,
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
    let booker = protocol::Principal { subject: "cli_partner".into(), ..guest() };
    for (payer, is_shown) in [(domain::Payer::Booker, true), (domain::Payer::Guest(2), false)] {
        let payment = deliver(&bench, BeginPayment { payer: Some(payer), ..record(HotelMethod::Cash) });
        assert!(bench.call(&staff(hotel()), GetReceipt { payment }).is_ok());
        assert_eq!(bench.call(&booker, GetReceipt { payment }).is_ok(), is_shown);
        assert_eq!(bench.call(&booker, GetPayment { payment }).is_ok(), is_shown);
    }
}

#[test]
fn staff_pays_refunds_at_once_and_those_of_cancellations_later() {
    let bench = bench();
    let payment = paid(&bench);
    let request = RequestRefund {
        payment,
        amount: Some(5_000),
        reason: "Noise".into(),
        is_correction: false,
        expect: None,
        lines: Vec::new(),
    };
    bench.call(&staff(hotel()), request).unwrap();
    let read = || bench.call(&staff(hotel()), GetPayment { payment }).unwrap();
    assert_eq!((read().status, read().refunded), (PaymentStatus::PartiallyRefunded, 5_000));
    assert_eq!(read().credit_notes.len(), 1);
    let (amount, reason) = (euros(20_000), RefundReason::Cancelled);
    let request = RefundPayment { payment, reservation: reservation(1), amount, reason };
    let refund = bench.call(&from_reservations(), request).unwrap().unwrap();
    assert_eq!(
        (read().refunded, read().attention),
        (5_000, vec![Attention::RefundFailed]),
        "staff has to pay it"
    );
    assert_invariants(&bench);
    bench
        .call(
            &staff(hotel()),
            SettleRefund { payment, refund, note: "In cash".into(), method: None, expect: None },
        )
        .unwrap();
    assert_eq!((read().status, read().attention), (PaymentStatus::Refunded, vec![]));
    assert_eq!(read().credit_notes.len(), 2);
    assert!(bench.effects().is_empty(), "nothing is requested from the bank");
    assert_invariants(&bench);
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
            settled: SettledRefunds::default(),
            disputes: DisputeSums::default(),
        };
        for owed in [19_001, 4_000, 5_000] {
            bench.call(&from_reservations(), ImportPayment { owed, ..request.clone() }).unwrap();
        }
        let read = || bench.call(&desk, GetPayment { payment }).unwrap();
        assert_eq!((read().receipt_number, read().attention), (None, vec![Attention::RefundFailed]));
        let (refund, note) = (read().refunds[1].id, "In cash".to_owned());
        bench.call(&desk, SettleRefund { payment, refund, note, method: None, expect: None }).unwrap();
        assert_eq!((read().refunded, read().attention), (5_000, vec![]));
        let (amount, reason) = (euros(20_000), RefundReason::Cancelled);
        let rest = RefundPayment { payment, reservation: reservation(1), amount, reason };
        bench.call(&from_reservations(), rest).unwrap();
        assert_eq!((read().refunded, read().attention), (5_000, vec![Attention::RefundFailed]));
        assert_eq!(bench.effects(), [], "nothing is requested from the bank");
        assert_invariants(&bench);
    }
}

#[test]
fn the_refund_of_an_imported_payment_waits_until_staff_decides_its_dispute() {
    for (is_won, lost, to_pay_out) in [(true, 0, 20_000), (false, 20_000, 0)] {
        let (bench, payment, desk) = (bench(), domain::PaymentId(reservation(1).0), staff(hotel()));
        let (amount, status) = (euros(20_000), DisputeStatus::NeedsResponse);
        let current = Some(DisputeState { amount, status, is_inquiry: false, respond_by: None });
        let open = DisputeSums { withheld: 20_000, lost: 0, blocks_refunds: true, current };
        let request = ImportPayment {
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
            settled: SettledRefunds::default(),
            disputes: open,
        };
        bench.call(&from_reservations(), request).unwrap();
        let cancel = || {
            let reason = RefundReason::Cancelled;
            let order = RefundPayment { payment, reservation: reservation(1), amount, reason };
            bench.call(&from_reservations(), order).unwrap();
            match bench.sent::<Reservations>().pop() {
                Some(contracts::reservations::Command::RefundChanged(changed)) => changed.sums,
                other => panic!("{other:?}"),
            }
        };
        assert_eq!(cancel(), RefundSums { disputes: open, ..RefundSums::default() });
        assert_eq!(bench.call(&desk, GetPayment { payment }).unwrap().attention, [Attention::Disputed]);
        let decide = |is_won| bench.call(&desk, DecideDispute { payment, is_won, expect: None });
        assert_eq!((decide(is_won), decide(is_won)), (Ok(()), Ok(())));
        let sums = cancel();
        assert_eq!((sums.disputes.withheld, sums.disputes.lost, sums.at_hotel), (0, lost, to_pay_out));
        assert_eq!(decide(!is_won).is_ok(), !is_won, "only a loss can be reversed");
        assert_invariants(&bench);
    }
}
