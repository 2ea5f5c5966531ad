//! Writes marks at the bank for `reservations`, and sends back marks that `reservations` has lost.

use contracts::payments::{CapturedPayment, FindingKind, FindingOutcome, Mark, MarkKind};
use contracts::reservations::{ReconcileMark, ReconcilePayment};
use protocol::codec;

use super::{T, bank_mode, finding};
use crate::Effect;
use crate::state::{FINDINGS, OF_RESERVATION, PAYMENTS};

/// Writes a mark at the bank, even if this group has lost the payment.
pub(super) fn leave(turn: &mut T<'_>, mark: Mark) {
    let record = turn.get(&PAYMENTS, &mark.payment);
    if !record.is_some_and(|record| record.is_imported || bank_mode::is_of_earlier_test(turn, &record)) {
        turn.effect(
            codec::hash128(&[b"mark", &mark.reservation.0.to_be_bytes()]),
            &Effect::LeaveMark { mark },
        );
    }
}

pub(super) fn enter(turn: &mut T<'_>, mark: Mark) {
    let reservation = mark.reservation;
    // Send all payments first, because a cancellation's refunds depend on them. `cancelled` is cleared so
    // that the fee comes from the mark.
    for ((_, id), ()) in turn.scan(&OF_RESERVATION, &reservation, usize::MAX) {
        if let Some(payment) = turn.get(&PAYMENTS, &id).and_then(|record| record.to_captured()) {
            turn.emit(
                reservation.0,
                ReconcilePayment { payment: CapturedPayment { cancelled: false, ..payment } },
            );
        }
    }
    turn.emit(reservation.0, ReconcileMark { mark });
    // A guest who has saved a card and cancelled for free has lost nothing.
    let is_lost =
        turn.get(&FINDINGS, &mark.payment).is_some_and(|found| found.kind == FindingKind::BookingLost);
    let is_unpaid = turn.get(&PAYMENTS, &mark.payment).is_some_and(|record| record.captured == 0);
    if is_lost && is_unpaid && mark.kind == (MarkKind::Cancelled { fee: 0 }) {
        finding::end(turn, mark.payment, FindingOutcome::Cancelled, None);
    }
}
