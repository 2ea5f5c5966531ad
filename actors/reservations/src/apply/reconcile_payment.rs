//! A captured payment, as payments has it now, and its reservation differ, because one of the groups has lost entries.

use contracts::payments::{CapturedPayment, FindingOutcome, PaymentReconciled, RefundReason};
use contracts::reservations::{
    BeginPass, MarkReconciled, PaymentState, PaymentSucceeded, ReconcilePayment, Reservation, Status,
    TimelineEvent,
};
use domain::{Money, ReservationId};
use group::Turn;

use super::payment_succeeded::{payment_succeeded, refund_late_payment};
use super::{
    cancel_open_payment, change_stay, find, record, refund_changed, release_rooms, save, send_refund,
};
use crate::agreement::{Difference, difference};
use crate::state::{CHANGES, RECONCILED};
use crate::{Reservations, clock};

pub(super) fn reconcile_payment(turn: &mut Turn<'_, Reservations>, request: ReconcilePayment) {
    let payment = request.payment;
    let outcome = resolve(turn, &payment);
    turn.emit(payment.reservation.0, PaymentReconciled { payment: payment.payment, outcome });
}

pub(super) fn begin_pass(turn: &mut Turn<'_, Reservations>, request: BeginPass) {
    let mut compared = turn.get(&RECONCILED, &0).unwrap_or_default();
    compared.begin(request.from, request.until, turn.now());
    turn.put(&RECONCILED, &0, &compared);
}

pub(super) fn mark_reconciled(turn: &mut Turn<'_, Reservations>, request: MarkReconciled) {
    let mut compared = turn.get(&RECONCILED, &0).unwrap_or_default();
    compared.complete(request.until);
    turn.put(&RECONCILED, &0, &compared);
}

fn resolve(turn: &mut Turn<'_, Reservations>, payment: &CapturedPayment) -> FindingOutcome {
    let (id, captured) = (payment.reservation, payment.captured);
    let found = find(turn, id.reservation());
    let changes = change_stay::changes(turn, id.reservation());
    let Some(difference) = difference(found.as_ref(), &changes, payment) else {
        return FindingOutcome::Agreed;
    };
    match (difference, found) {
        // Of a change: the payment that confirmed the reservation stays.
        (Difference::RefundAll, Some(_)) if id.change_number() > 0 => {
            send_refund(turn, id, payment.payment, captured, RefundReason::TooLate);
            FindingOutcome::Refunded
        }
        (Difference::RefundAll, Some(reservation)) => {
            refund_late_payment(turn, reservation, payment.payment, captured);
            FindingOutcome::Refunded
        }
        (_, None) => {
            send_refund(turn, id, payment.payment, captured, RefundReason::BookingLost);
            FindingOutcome::Refunded
        }
        (Difference::RefundDue(due), Some(_)) => {
            let due = Money::new(due, captured.currency);
            send_refund(turn, id, payment.payment, due, RefundReason::Cancelled);
            FindingOutcome::Refunded
        }
        (Difference::Pay, Some(_)) => pay(turn, id, payment),
        (Difference::CancelAgain, Some(reservation)) => {
            cancel_again(turn, reservation, payment);
            FindingOutcome::Cancelled
        }
        (Difference::Update, Some(reservation)) => {
            update(turn, reservation, payment);
            FindingOutcome::Updated
        }
    }
}

/// Confirms the reservation, as the event that was lost would have. If its rooms are taken by others, the payment is refunded.
fn pay(
    turn: &mut Turn<'_, Reservations>,
    reservation: ReservationId,
    payment: &CapturedPayment,
) -> FindingOutcome {
    let amount = payment.captured;
    payment_succeeded(turn, PaymentSucceeded { reservation, payment: payment.payment, amount });
    // A booking that is paid at the hotel can be further than confirmed.
    match find(turn, reservation).filter(|reservation| reservation.status.takes_rooms()) {
        Some(reservation) => {
            update(turn, reservation, payment);
            FindingOutcome::Confirmed
        }
        None => FindingOutcome::Refunded,
    }
}

/// The refund shows that the reservation was cancelled, and the amount kept is the fee. The guest was already notified.
fn cancel_again(turn: &mut Turn<'_, Reservations>, mut reservation: Reservation, payment: &CapturedPayment) {
    let now = clock::now(turn, reservation.hotel());
    if reservation.status.takes_rooms() {
        release_rooms(turn, &reservation, now);
    }
    cancel_open_payment(turn, &reservation);
    if reservation.status != Status::Cancelled {
        record(&mut reservation, now, TimelineEvent::Cancelled);
    }
    reservation.status = Status::Cancelled;
    reservation.hold_expires_at = None;
    let mut changes = change_stay::changes(turn, reservation.id);
    if changes.charges.is_empty() {
        reservation.payment =
            PaymentState::Paid { payment: payment.payment, amount: payment.captured.amount };
        reservation.penalty = payment.left();
    } else {
        // Refunds of other payments follow when those are compared.
        changes.report(payment.payment, payment.refunded, payment.pending, payment.failed);
        reservation.penalty = (changes.balance() - changes.kept).clamp(0, reservation.paid());
        turn.put(&CHANGES, &reservation.id, &changes);
    }
    update(turn, reservation, payment);
}

/// Takes over the sums of the payment's refunds.
fn update(turn: &mut Turn<'_, Reservations>, mut reservation: Reservation, payment: &CapturedPayment) {
    let mut changes = change_stay::changes(turn, reservation.id);
    if changes.report(payment.payment, payment.refunded, payment.pending, payment.failed) {
        changes.show(&mut reservation);
        turn.put(&CHANGES, &reservation.id, &changes);
    } else {
        reservation.refunded = payment.refunded;
        reservation.refund = refund_changed::state(&reservation, payment.pending, payment.failed);
    }
    let now = clock::now(turn, reservation.hotel());
    save(turn, reservation, now);
}
