//! Whether a captured payment and its reservation agree. They do not if one of the groups has lost entries.

use contracts::payments::{CapturedPayment, PaidOut};
use contracts::reservations::{PaymentOutcome, Reservation, Status, TimelineEvent};

/// The action that makes both sides agree.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Difference {
    /// The reservation has not received the payment. It accepts it if it is due, and leaves it to staff otherwise.
    Receive,
    /// The reservation was cancelled, and the payment refunded according to its policy.
    CancelAgain,
    /// The guest is owed this total, in minor units, and less is refunded or on its way.
    RefundDue(i64),
    /// The reservation has other sums of refunds.
    Update,
    /// The payment was voided, and the reservation has lost that.
    Void,
    /// The payment was voided, and `payments` has lost that.
    RestoreVoid,
}

/// `None` if they agree.
pub(crate) fn difference(reservation: Option<&Reservation>, payment: &CapturedPayment) -> Option<Difference> {
    let receive = (payment.left() > 0).then_some(Difference::Receive);
    let Some(reservation) = reservation else { return receive };
    let Some(known) = reservation.billing.payments.iter().find(|known| known.id == payment.payment) else {
        let was_held = matches!(reservation.status(), Status::Held | Status::Expired | Status::Cancelled);
        return if payment.cancelled && was_held && !reservation.was_paid() {
            Some(Difference::CancelAgain)
        } else {
            receive
        };
    };
    match (known.outcome == PaymentOutcome::Voided, payment.is_voided()) {
        (false, true) => return known.is_accepted().then_some(Difference::Void),
        (true, false) => return Some(Difference::RestoreVoid),
        (true, true) => return None,
        (false, false) => {}
    }
    // The payments of a reinstated reservation keep the refunds of its cancellation.
    let lacks_cancellation = payment.cancelled && !reservation.has_event(TimelineEvent::Cancelled);
    if known.is_accepted() && reservation.status() == Status::Confirmed && lacks_cancellation {
        return Some(Difference::CancelAgain);
    }
    // A refund that waits for a dispute is ordered again when the reservation learns of the decision.
    let before = known.refunds.disputes;
    let now = payment.refunds.disputes;
    let waits = before.blocks_refunds || now.blocks_refunds || now.lost < before.lost;
    // Credit that `payments` does not have as moved is credit again. It was never promised to the card.
    let paid_out = reservation.billing.paid_out_of(known.id);
    let promised = known.promised - PaidOut::taken_back(&paid_out, &payment.paid_out);
    if known.is_at_bank() && !waits && payment.captured.amount - payment.left() < promised {
        return Some(Difference::RefundDue(promised));
    }
    (known.refunds != payment.refunds || paid_out != payment.paid_out).then_some(Difference::Update)
}
