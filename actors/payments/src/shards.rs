//! Assigns timers, effects and replies to shards when the number of shards changes.

use contracts::payments::Reply;
use domain::PaymentId;
use group::Distribution;
use protocol::Slot;

use crate::{Effect, Payments, Timer};

pub(crate) fn distribution() -> Distribution {
    Distribution::new::<Payments>(of_timer, of_effect).replies::<Payments>(of_reply)
}

fn of_timer(timer: &Timer) -> Slot {
    match timer {
        Timer::Expire(payment)
        | Timer::Recheck(payment)
        | Timer::RecheckRefund(payment, _)
        | Timer::RetryFinding(payment)
        | Timer::ForgetFinding(payment) => payment.slot(),
        Timer::ReconcileAccount((hotel, _), _) | Timer::IssueReceipts(hotel) => hotel.slot(),
        Timer::CheckOpen(check) => check.reservation.slot(),
        Timer::StillMissing(missing) => missing.payment.slot(),
        // In the same shard as the row of `RECONCILIATION`.
        Timer::Reconcile => Slot::default(),
    }
}

fn of_effect(effect: &Effect) -> Slot {
    match effect {
        Effect::WriteRecoveryRecord { record } => record.reservation.slot(),
        Effect::ReconcileAccount { account, .. } => account.0.slot(),
        _ => effect.payment().map(PaymentId::slot).unwrap_or_default(),
    }
}

fn of_reply(reply: &Reply) -> Option<Slot> {
    match reply {
        Reply::RefundStarted(refund) => Some(refund.slot()),
        Reply::Finding(finding) => Some(finding.payment.slot()),
        Reply::Refundable(refundable) => Some(refundable.reservation.slot()),
        Reply::Done(()) | Reply::Parked(_) | Reply::Epoch(_) => None,
    }
}
