//! A state that was set back repeats no charge of the lost period, and gets back the recovery records of its cancellations.

use contracts::payments::*;
use contracts::reservations::{self, ChargePostponed, ReconcileRecoveryRecord, Reservations};
use domain::PaymentId;
use payments::Effect;
use protocol::Timestamp;

use crate::common::bench::*;
use crate::common::*;
use crate::lost_bookings::refund;
use crate::reconciliation::{LOST, lost};

#[tokio::test]
async fn a_charge_whose_key_or_id_the_bank_has_is_not_made_again() {
    let ordered = PaymentId(6);
    // The charge of the lost period, and the charges at the bank in the end, with the deposit.
    for (lost, key, charges) in [(PaymentId(5), "1", 2), (ordered, "1", 2), (PaymentId(5), "0", 3)] {
        let world = World::new().await;
        world.reservations.state().saves_cards = true;
        let reservation = world.hold(1, euros(6_000));
        let card = world.pay(reservation, "pm_card_visa").await.id;
        let deposit = world.at_bank("/v1/payment_intents").await;
        let customer = deposit["data"][0]["customer"].as_str().expect("a customer");
        let more = [("amount", "14000"), ("customer", customer), ("metadata[charge_key]", key)];
        world.lost_intent(lost, reservation, &more).await;

        world.hold(1, euros(14_000));
        let charge = opened(ordered, reservation, 14_000, Tender::SavedCard { card, key: 1 });
        world.services.client().call(&world.call(&from_reservations()), charge).await.expect("a charge");
        world.services.settle().await;
        let paid = if charges == 2 { lost } else { ordered };
        assert_eq!(
            (world.charged().await, world.payment(paid).await.status),
            (charges, PaymentStatus::Succeeded)
        );
        assert_eq!(world.reservations.state().confirmed.get(&reservation), Some(&paid));
        assert_eq!(world.services.violations(), [] as [String; 0]);
    }
}

/// The payment that has saved a card for the first reservation.
fn saved_card(bench: &PaymentBench) -> PaymentId {
    let payable = Payable { saves_card: true, ..payable(euros(100)) };
    let card = deliver(bench, BeginPayment { payable, ..by_card(&guest(), 1, 100) });
    created(bench, card);
    let saved = BankCard { customer: "cus_1".into(), payment_method: "pm_1".into(), fingerprint: None };
    report(
        bench,
        card,
        BankReport::Intent(IntentSnapshot { card: Some(saved), ..seen(IntentState::Succeeded, 100) }),
    );
    card
}

#[test]
fn no_card_is_charged_while_the_hotel_has_money_that_the_booking_lacks() {
    let (bench, reservation) = (bench(), reservation(1));
    let card = saved_card(&bench);
    bench.call(&own(), lost(1, IntentState::Succeeded, None)).expect("an unmatched charge");
    let is_started = |payment| {
        let charge = opened(payment, reservation, 50, Tender::SavedCard { card, key: 2 });
        bench.call(&from_reservations(), charge).expect("an event");
        bench.call(&own(), GetPayment { payment }).is_ok()
    };
    assert!(!is_started(PaymentId(1)));
    refund(&bench, &admin(), LOST, None).expect("a refund");
    assert!(is_started(PaymentId(2)));
    assert_invariants(&bench);
}

#[test]
fn a_shard_that_was_set_back_postpones_charges_until_a_pass_has_caught_up() {
    let bench = bench();
    let reservation = reservation(1);
    let card = saved_card(&bench);
    let is_postponed = |payment| {
        let postponed: reservations::Command = ChargePostponed { reservation, payment }.into();
        bench.sent::<Reservations>().contains(&postponed)
    };
    let charge = |payment| {
        let charge = opened(payment, reservation, 50, Tender::SavedCard { card, key: 1 });
        bench.call(&from_reservations(), charge).expect("an event");
        is_postponed(payment)
    };
    // It is in progress when the backup is made.
    assert!(!charge(PaymentId(1)));
    bench.begin_generation();
    bench.effects();
    created(&bench, PaymentId(1));
    assert_eq!(bench.effects(), [Effect::Cancel { payment: PaymentId(1), intent: "pi_1".into() }]);
    assert!(is_postponed(PaymentId(1)) && charge(PaymentId(2)));

    let (slot, until) = (card.slot(), bench.now());
    for is_set_back_again in [true, false] {
        bench.call(&own(), BeginPass { slot, from: Timestamp(0), until, catches_up: true }).expect("a pass");
        if is_set_back_again {
            bench.begin_generation();
        }
        bench.call(&own(), ResumeCharges { slot, until }).expect("its end");
        assert_eq!(
            bench.call(&own(), GetReconciledUntil).map(|shard| shard.is_set_back),
            Ok(is_set_back_again)
        );
        assert_eq!(charge(PaymentId(3)), is_set_back_again);
    }
    assert_invariants(&bench);
}

#[tokio::test]
async fn a_recovery_record_comes_back_from_the_bank_and_ends_the_finding_of_a_free_cancellation() {
    let world = World::new().await;
    let record =
        |n: u64, kind| RecoveryRecord { reservation: reservation(n), payment: PaymentId(n.into()), kind };
    let records = [
        record(1, RecoveryRecordKind::Cancelled { fee: 0 }),
        record(2, RecoveryRecordKind::Cancelled { fee: 500 }),
        record(3, RecoveryRecordKind::Changed { number: 2 }),
    ];
    for record in records {
        world.lost_intent(record.payment, record.reservation, &[]).await;
        world
            .services
            .client()
            .call(&world.call(&from_reservations()), WriteRecoveryRecord { record })
            .await
            .expect("a recovery record");
    }
    world.reconcile().await;
    let received = world.reservations.state().received.clone();
    assert!(
        records.into_iter().all(|record| received.contains(&ReconcileRecoveryRecord { record }.into())),
        "{received:?}"
    );
    let open: Vec<_> = world.open_findings().await.into_iter().map(|(payment, _)| payment.0).collect();
    assert_eq!(open, [3, 2]);
}
