//! Whether a captured payment and its reservation agree. They do not if one of the groups has lost entries.

use contracts::payments::CapturedPayment;
use contracts::reservations::{PaymentState, RefundStatus, Reservation, Status};

use crate::changes::{Changes, Charge};

/// The action that makes both sides agree.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Difference {
    /// The payment confirms the reservation.
    Pay,
    /// The reservation was cancelled, and the payment refunded according to its policy.
    CancelAgain,
    /// The guest is owed this total, in minor units, and less is refunded or on its way.
    RefundDue(i64),
    /// The payment can pay for nothing: it is refunded.
    RefundAll,
    /// The reservation has other sums of refunds.
    Update,
}

/// `None` if they agree.
pub(crate) fn difference(
    found: Option<&Reservation>,
    changes: &Changes,
    payment: &CapturedPayment,
) -> Option<Difference> {
    let is_left = payment.left() > 0;
    let refund_all = is_left.then_some(Difference::RefundAll);
    let Some(reservation) = found else { return refund_all };
    if let Some(charge) = changes.charges.iter().find(|charge| charge.payment == payment.payment) {
        return of_charge(reservation, charge, payment);
    }
    // The payment of a change that did not take effect, or was lost.
    if payment.reservation != reservation.id {
        return refund_all;
    }
    match &reservation.payment {
        PaymentState::Paid { payment: paid, .. } if *paid == payment.payment => paid_by(reservation, payment),
        PaymentState::Paid { .. } => refund_all,
        PaymentState::Unpaid | PaymentState::Open(_) => match reservation.status {
            Status::Held | Status::Expired | Status::Cancelled if payment.cancelled => {
                Some(Difference::CancelAgain)
            }
            Status::Held | Status::Expired if is_left => Some(Difference::Pay),
            Status::Confirmed | Status::CheckedIn | Status::CheckedOut
                if is_left && reservation.due_at_hotel() == payment.captured.amount =>
            {
                Some(Difference::Pay)
            }
            // Without a payment only if the total is 0, or if it is paid at the hotel.
            Status::Held
            | Status::Expired
            | Status::Cancelled
            | Status::Confirmed
            | Status::CheckedIn
            | Status::CheckedOut
            | Status::NoShow => refund_all,
        },
    }
}

/// `payment` has paid a part of a reservation whose stay was changed.
fn of_charge(reservation: &Reservation, charge: &Charge, payment: &CapturedPayment) -> Option<Difference> {
    if reservation.status == Status::Confirmed && payment.cancelled {
        return Some(Difference::CancelAgain);
    }
    if payment.captured.amount - payment.left() < charge.promised {
        return Some(Difference::RefundDue(charge.promised));
    }
    let same = (charge.refunded, charge.failed) == (payment.refunded, payment.failed);
    (!same).then_some(Difference::Update)
}

/// `reservation` is paid by `payment`.
fn paid_by(reservation: &Reservation, payment: &CapturedPayment) -> Option<Difference> {
    let due = match reservation.status {
        Status::Confirmed if payment.cancelled => return Some(Difference::CancelAgain),
        // A no-show can still be undone.
        _ if reservation.refund_due_at.is_some() => 0,
        Status::Cancelled | Status::NoShow | Status::Expired => reservation.paid() - reservation.penalty,
        Status::Held | Status::Confirmed | Status::CheckedIn | Status::CheckedOut => 0,
    };
    if payment.captured.amount - payment.left() < due {
        return Some(Difference::RefundDue(due));
    }
    let has_failed = reservation.refund.is_some_and(|refund| refund.status == RefundStatus::Failed);
    let same = reservation.refunded == payment.refunded && has_failed == (payment.failed > 0);
    (!same).then_some(Difference::Update)
}
