//! Assigns rows to shards when the number of shards changes. A payment's id has its reservation's slot, so it
//! stays with the reservation. Every tree in [`crate::state`] is listed here.

use contracts::payments::Reply;
use group::Distribution;
use protocol::{Slot, codec};

use crate::state::{
    ATTENTION, BANK, BY_CHANGE, BY_HOTEL, BY_OWNER, BY_TIME, CREDIT_NOTES, EPOCH, FINDINGS, FINDINGS_BY_TIME,
    LAST_CREDIT_NOTE, LAST_RECEIPT, OF_RESERVATION, OPEN, OPEN_FINDINGS, PARKED, PARKED_COUNT, PAYMENTS,
    RECEIPTS, RECONCILED, RECONCILIATION,
};
use crate::{Effect, Payments, Timer};

pub(crate) fn distribution() -> Distribution {
    Distribution::new::<Payments>(of_timer, of_effect)
        .replies::<Payments>(of_reply)
        .by_slot(PAYMENTS, |payment| payment.slot())
        .by_slot(OF_RESERVATION, |(reservation, _)| reservation.slot())
        .by_slot(OPEN, |reservation| reservation.slot())
        .by_slot(BY_TIME, |(_, _, payment)| payment.slot())
        .by_slot(BY_OWNER, |(_, _, payment)| payment.slot())
        .by_slot(BY_HOTEL, |(hotel, _, _)| hotel.slot())
        .by_slot(crate::state::BY_ADDRESS, |(_, payment)| payment.slot())
        .by_slot(crate::state::BY_INTENT, |(_, payment)| payment.slot())
        .by_slot(RECEIPTS, |(hotel, _, _)| hotel.slot())
        .by_slot(LAST_RECEIPT, |hotel| hotel.slot())
        .by_slot(CREDIT_NOTES, |(hotel, _, _)| hotel.slot())
        .by_slot(LAST_CREDIT_NOTE, |hotel| hotel.slot())
        .in_every_shard(BANK, |mode, _| mode)
        // The payment is unknown.
        .in_any_shard(PARKED, |(_, event)| Slot::of(codec::hash128(&[event.as_bytes()])))
        .counts(&PARKED_COUNT, &PARKED)
        .by_slot(ATTENTION, |(_, _, payment)| payment.slot())
        .by_slot(BY_CHANGE, |(_, payment)| payment.slot())
        .by_slot(crate::state::ACCOUNTS, |(hotel, _)| hotel.slot())
        .by_slot(crate::state::FAILING_ACCOUNTS, |(hotel, _)| hotel.slot())
        .in_first_shard(RECONCILIATION)
        .in_first_shard(EPOCH)
        .in_every_shard(RECONCILED, |one, other| one.common(other))
        .by_slot(FINDINGS, |payment| payment.slot())
        .by_slot(FINDINGS_BY_TIME, |(_, payment)| payment.slot())
        .by_slot(OPEN_FINDINGS, |(_, payment)| payment.slot())
}

fn of_timer(timer: &Timer) -> Slot {
    match timer {
        Timer::Expire(payment)
        | Timer::Recheck(payment)
        | Timer::RecheckRefund(payment, _)
        | Timer::RetryFinding(payment)
        | Timer::ForgetFinding(payment) => payment.slot(),
        Timer::ReconcileAccount((hotel, _), _) => hotel.slot(),
        Timer::CheckOpen(check) => check.reservation.slot(),
        Timer::StillMissing(missing) => missing.payment.slot(),
        // In the same shard as the [`RECONCILIATION`] row.
        Timer::Reconcile => Slot::default(),
    }
}

fn of_effect(effect: &Effect) -> Slot {
    match effect {
        Effect::CreateIntent { payment, .. }
        | Effect::Confirm { payment, .. }
        | Effect::Check { payment, .. }
        | Effect::Cancel { payment, .. }
        | Effect::FindRefunds { payment, .. }
        | Effect::FindDisputes { payment, .. }
        | Effect::Refund { payment, .. }
        | Effect::MailReceipt { payment }
        | Effect::MailRefund { payment, .. }
        | Effect::MailLoss { payment, .. }
        | Effect::RefundAll { payment, .. } => payment.slot(),
        Effect::WriteRecoveryRecord { record } => record.reservation.slot(),
        Effect::ReconcileAccount { account, .. } => account.0.slot(),
        Effect::Reconcile { .. } => Slot::default(),
    }
}

fn of_reply(reply: &Reply) -> Option<Slot> {
    match reply {
        Reply::RefundStarted(refund) => Some(refund.slot()),
        Reply::Finding(finding) => Some(finding.payment.slot()),
        Reply::Done(()) | Reply::Parked(_) | Reply::Epoch(_) => None,
    }
}
