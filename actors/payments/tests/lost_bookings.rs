//! After a loss of data: charges without a booking wait for staff, guests are mailed once, and documents get new numbers.

use crate::common::bench::*;
use crate::common::*;
use crate::reconciliation::{LOST, findings, lost, reconciled};
use contracts::payments::*;
use contracts::reservations::{self, Reservations};
use domain::{HotelId, PaymentId, RefundId};
use payments::{Effect, limits};
use protocol::{Principal, Timestamp};

pub fn refund(
    bench: &PaymentBench,
    who: &Principal,
    payment: PaymentId,
    amount: Option<i64>,
) -> Result<RefundId, Refusal> {
    bench.call(who, RequestRefund { payment, amount, reason: String::new(), method: None, expect: None })
}

/// Each way in which a charge of 100 turns out to pay for no booking.
fn unmatched() -> Vec<(PaymentBench, PaymentId)> {
    let entered = |due: Option<i64>| {
        let bench = bench();
        for _ in 0..2 {
            let request = lost(1, IntentState::Succeeded, due.map(|due| payable(euros(due))));
            bench.call(&own(), request).expect("it is entered");
        }
        (bench, LOST)
    };
    let known = bench();
    let payment = succeeded(&known, 1, 100);
    let refused = [entered(Some(100)), (known, payment)];
    for (bench, payment) in &refused {
        bench.call(&from_reservations(), PaymentUnmatched { payment: *payment }).expect("a finding");
    }
    [entered(None), entered(Some(70))].into_iter().chain(refused).collect()
}

#[test]
fn a_charge_without_a_booking_is_only_refunded_by_staff() {
    for (bench, payment) in unmatched() {
        bench.advance_secs(limits::FINDING_RETRY_SECS);
        assert!(bench.effects().iter().all(|effect| matches!(effect, Effect::MailReceipt { .. })));
        assert_eq!(findings(&bench, true), [(payment, FindingKind::BookingLost, None)]);
        let found = bench.call(&staff(hotel()), GetPayment { payment }).expect("the payment");
        assert_eq!(
            (found.status, found.amount, found.refunds),
            (PaymentStatus::Succeeded, Some(euros(100)), vec![])
        );

        let other = staff(HotelId::of_reference("other"));
        assert_eq!(bench.call(&other, GetFinding { payment }), Err(Refusal::NoSuchFinding));
        assert_eq!(bench.call(&other, MailAffectedGuest { payment }), Err(Refusal::NoSuchFinding));
        assert_eq!(refund(&bench, &other, payment, None), Err(Refusal::NoSuchPayment));

        refund(&bench, &staff(hotel()), payment, Some(30)).expect("a part");
        assert_eq!(findings(&bench, true).len(), 1);
        refund(&bench, &staff(hotel()), payment, None).expect("the rest");
        let effects = bench.effects();
        let [Effect::Refund { .. }, Effect::Refund { amount, .. }] = effects.as_slice() else {
            panic!("{effects:?}")
        };
        assert_eq!(*amount, euros(70));
        assert_eq!(
            findings(&bench, false),
            [(payment, FindingKind::BookingLost, Some(FindingOutcome::Refunded))]
        );
        assert_eq!(refund(&bench, &staff(hotel()), payment, None), Err(Refusal::MoreThanLeft { left: 0 }));
        assert_invariants(&bench);
    }
}

#[test]
fn a_charge_that_staff_has_settled_is_kept_and_not_found_again() {
    for (bench, payment) in unmatched() {
        bench
            .call(&staff(hotel()), ResolveFinding { payment, note: "Booked again".into() })
            .expect("it is resolved");
        bench.call(&from_reservations(), PaymentUnmatched { payment }).expect("a repetition");
        let captured = ListCaptured { from: Timestamp(0), until: bench.now(), after: None };
        assert_eq!(bench.call(&own(), captured), Ok(vec![]));
        assert_eq!(bench.call(&admin(), MailAffectedGuest { payment }), Err(Refusal::NothingToMail));
        assert_eq!(findings(&bench, true), []);
        let found = bench.call(&admin(), GetPayment { payment }).expect("the payment");
        assert_eq!((found.refunds, found.attention), (vec![], vec![]));
        assert_invariants(&bench);
    }
}

#[test]
fn an_affected_guest_is_mailed_once_when_the_outcome_is_known() {
    let bench = bench();
    let mail = || {
        bench.call(&staff(hotel()), MailAffectedGuest { payment: LOST }).map(|finding| finding.guest_affected)
    };
    assert_eq!(mail(), Err(Refusal::NoSuchFinding));
    bench.call(&own(), lost(1, IntentState::Succeeded, Some(payable(euros(100))))).expect("it is entered");
    assert_eq!(mail(), Err(Refusal::NothingToMail));
    reconciled(&bench, LOST, FindingOutcome::Confirmed);
    bench.effects();
    assert_eq!((mail(), mail()), (Ok(true), Ok(true)));
    // A later difference of the same payment replaces the finding.
    let version = bench.call(&admin(), GetPayment { payment: LOST }).expect("the payment").version;
    bench.call(&own(), PaymentDiffers { payment: LOST, version }).expect("a finding");
    reconciled(&bench, LOST, FindingOutcome::Updated);
    assert_eq!(mail(), Ok(true));
    assert_eq!(bench.effects(), [Effect::MailLoss { payment: LOST, refund: None }]);
}

#[test]
fn no_number_is_given_to_two_documents_however_often_a_state_is_set_back() {
    let documents = |bench: &PaymentBench, n| {
        let payment = succeeded(bench, n, 100);
        let refund = refund(bench, &admin(), payment, None).expect("a refund");
        report(bench, payment, BankReport::Refund { refund, status: RefundStatus::Succeeded });
        assert_invariants(bench);
        let found = read(bench, payment);
        [found.receipt_number.expect("a receipt"), found.refund_receipts[0].number.clone()]
    };
    let mut issued = Vec::new();
    // The state is set back to the same point twice, and once to before the hotel's first receipt.
    for (minute, kept) in [(1, 1), (2, 1), (3, 0)] {
        let bench = bench();
        for n in 0..kept {
            assert_eq!(documents(&bench, n), ["TEST-R-000001", "TEST-RF-000001"]);
        }
        bench.set_now(Timestamp(1_811_842_200_000).plus_secs(60 * minute));
        bench.begin_generation();
        issued.extend(documents(&bench, 5));
        bench.advance_secs(10);
        issued.extend(documents(&bench, 6));
    }
    let series = |minute| {
        ["R-#-000001", "RF-#-000001", "R-#-000002", "RF-#-000002"]
            .map(|form| format!("TEST-{}", form.replace('#', minute)))
    };
    assert_eq!(issued, ["20270601093100", "20270601093200", "20270601093300"].map(series).concat());
}

#[test]
fn a_lost_payment_follows_the_intent_that_can_still_charge() {
    let bench = bench();
    let mut unused = lost(1, IntentState::Unconfirmed, None);
    unused.intent.intent = "pi_0".into();
    let waiting = lost(1, IntentState::RequiresAction { redirect_url: None }, None);
    for request in [unused.clone(), waiting, unused] {
        bench.call(&own(), request).expect("it is entered");
    }
    assert!(bench.effects().contains(&Effect::Cancel { payment: LOST, intent: "pi_1".into() }));
    report(&bench, LOST, BankReport::Intent(seen(IntentState::Succeeded, 100)));
    assert_eq!(findings(&bench, true), [(LOST, FindingKind::BookingLost, None)]);
    assert_invariants(&bench);
}

/// A lost booking of one room, which was charged 100.
fn with_lost_room() -> PaymentBench {
    let bench = bench();
    let (check_in, check_out) = (domain::Date(20_800), domain::Date(20_802));
    let booked = vec![BookedRooms { room_type: domain::RoomTypeId(7), check_in, check_out, rooms: 1 }];
    let found = EnterIntent { booked, ..lost(1, IntentState::Succeeded, None) };
    bench.call(&own(), found).expect("it is entered");
    assert_eq!(rooms_held(&bench), Some(1));
    bench
}

/// The number of entries in the last request to hold rooms.
fn rooms_held(bench: &PaymentBench) -> Option<usize> {
    bench.sent::<Reservations>().into_iter().rev().find_map(|sent| match sent {
        reservations::Command::HoldLostRooms(request) => Some(request.booked.len()),
        _ => None,
    })
}

#[test]
fn a_lost_booking_holds_its_rooms_until_it_is_refunded_resolved_or_found_cancelled() {
    let ends: [fn(&PaymentBench); 3] = [
        |bench| assert!(refund(bench, &admin(), LOST, None).is_ok()),
        |bench| assert!(bench.call(&admin(), ResolveFinding { payment: LOST, note: "Kept".into() }).is_ok()),
        |bench| {
            let kind = RecoveryRecordKind::Cancelled { fee: 100 };
            let record = RecoveryRecord { reservation: reservation(1), payment: LOST, kind };
            bench.call(&own(), EnterRecoveryRecord { record }).expect("it is entered");
        },
    ];
    for end in ends {
        let bench = with_lost_room();
        let listed = || bench.call(&own(), ListLostBookings).expect("a list").bookings[0].booked.len();
        assert_eq!(listed(), 1);
        end(&bench);
        assert_eq!((rooms_held(&bench), listed()), (Some(0), 0));
    }
}

#[test]
fn the_booking_that_replaces_a_lost_one_gets_its_payment_with_a_receipt() {
    let bench = with_lost_room();
    let again = BookedAgain { lost: reservation(1), reservation: reservation(2), payable: payable(euros(0)) };
    bench.call(&from_reservations(), again).expect("it moves");
    let sent = bench.sent::<Reservations>();
    let [reservations::Command::ReconcilePayment(sent), _] = sent.as_slice() else { panic!("{sent:?}") };
    assert_eq!((sent.payment.reservation, sent.payment.left()), (reservation(2), 100));
    reconciled(&bench, LOST, FindingOutcome::Confirmed);
    let found = bench.call(&admin(), GetPayment { payment: LOST }).expect("the payment");
    assert_eq!((found.receipt_number.as_deref(), findings(&bench, true)), (Some("TEST-R-000001"), vec![]));
    assert_invariants(&bench);
}
