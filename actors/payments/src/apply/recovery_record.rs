//! Writes recovery records at the bank for `reservations`, and sends back recovery records that
//! `reservations` has lost.

use contracts::payments::{
    CapturedPayment, EnterRecoveryRecord, FindingKind, FindingOutcome, RecoveryRecordKind,
    WriteRecoveryRecord,
};
use contracts::reservations::{ReconcilePayment, ReconcileRecoveryRecord};
use protocol::codec;

use super::{bank_mode, finding, lost_booking};
use crate::state::{FINDINGS, OF_RESERVATION, PAYMENTS};
use crate::{Effect, Turn};

/// Writes a recovery record at the bank, even if this group has lost the payment.
#[group::handler]
fn write(turn: &mut Turn<'_>, WriteRecoveryRecord { record, .. }: WriteRecoveryRecord) {
    let payment = turn.get(&PAYMENTS, &record.payment);
    if !payment.is_some_and(|payment| payment.is_imported || bank_mode::is_of_earlier_test(turn, &payment)) {
        turn.effect(
            codec::hash128(&[b"mark", &record.reservation.0.to_be_bytes()]),
            &Effect::WriteRecoveryRecord { record },
        );
    }
}

#[group::handler]
fn enter(turn: &mut Turn<'_>, EnterRecoveryRecord { record, .. }: EnterRecoveryRecord) {
    let reservation = record.reservation;
    if !matches!(record.kind, RecoveryRecordKind::Changed { .. })
        && let Some(mut payment) = turn.get(&PAYMENTS, &record.payment)
    {
        payment.is_booking_cancelled = matches!(record.kind, RecoveryRecordKind::Cancelled { .. });
        turn.put(&PAYMENTS, &record.payment, &payment);
        lost_booking::hold_rooms(turn, reservation);
    }
    // Send all payments first, because a cancellation's refunds depend on them. `cancelled` is cleared so
    // that the fee comes from the recovery record.
    for ((_, id), ()) in turn.scan(&OF_RESERVATION, &reservation, usize::MAX) {
        if let Some(payment) = turn.get(&PAYMENTS, &id).and_then(|payment| payment.to_captured()) {
            turn.emit(
                reservation.0,
                ReconcilePayment { payment: CapturedPayment { cancelled: false, ..payment } },
            );
        }
    }
    turn.emit(reservation.0, ReconcileRecoveryRecord { record });
    // A guest who has saved a card and cancelled for free has lost nothing.
    let is_lost =
        turn.get(&FINDINGS, &record.payment).is_some_and(|finding| finding.kind == FindingKind::BookingLost);
    let is_unpaid = turn.get(&PAYMENTS, &record.payment).is_some_and(|payment| payment.captured == 0);
    if is_lost && is_unpaid && record.kind == (RecoveryRecordKind::Cancelled { fee: 0 }) {
        finding::end(turn, record.payment, FindingOutcome::Cancelled, None);
    }
}
