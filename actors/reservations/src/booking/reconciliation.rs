//! A captured payment, as payments has it now, and its reservation differ, because one of the groups has lost entries.

use contracts::payments::{
    CapturedPayment, FindingOutcome, PAGE_MAX, PaymentReconciled, PaymentUnmatched, RefundReason,
};
use contracts::reservations::{
    BeginPass, CompareCaptured, Compared, FeeKind, ListPaid, MarkReconciled, PaidReservation,
    ReconcilePayment, Reservation, State, Status, TimelineEvent,
};
use domain::{Money, ReservationId};
use group::{Turn, View};
use protocol::Timestamp;

use super::payment::receive;
use super::{cancel_open_payment, find, record, release_rooms, save, set_state};
use crate::folio::agreement::{Difference, difference};
use crate::folio::{Posting, refund};
use crate::state::{PAID, RECONCILED, RESERVATIONS};
use crate::{Reservations, clock};

pub(crate) fn compare_captured(view: &View<'_>, request: &CompareCaptured) -> Compared {
    let mut compared = Compared::default();
    for payment in request.payments.iter().take(PAGE_MAX as usize) {
        let found = view.get(&RESERVATIONS, &payment.reservation);
        if difference(found.as_ref(), payment).is_none() {
            continue;
        }
        // A reservation of a hotel whose test clock is ahead may have changed in the future.
        let just_now =
            |found: Reservation| found.updated_at > request.until && found.updated_at <= view.now();
        if found.is_some_and(just_now) {
            compared.in_progress = true;
        } else {
            compared.differing.push(payment.payment);
        }
    }
    compared
}

/// One page of the paid reservations that changed in a period.
pub(crate) fn list_paid(view: &View<'_>, request: &ListPaid) -> Vec<PaidReservation> {
    let after = request.after.unwrap_or((request.from, ReservationId(0)));
    let rows = view.scan_after(&PAID, &(), &after, false).take_while(|((at, _), ())| *at <= request.until);
    let paid = rows.filter_map(|((changed_at, id), ())| {
        let found = view.get(&RESERVATIONS, &id)?;
        let payments = found.accepted_payments().map(|payment| payment.id).collect();
        Some(PaidReservation { reservation: id, hotel: found.hotel, payments, changed_at })
    });
    paid.take(PAGE_MAX as usize).collect()
}

pub(crate) fn reconcile_payment(turn: &mut Turn<'_, Reservations>, request: ReconcilePayment) {
    let (key, payment) = (request.payment.reservation.0, request.payment.payment);
    match resolve(turn, &request.payment) {
        Some(outcome) => turn.emit(key, PaymentReconciled { payment, outcome }),
        None => turn.emit(key, PaymentUnmatched { payment }),
    }
}

pub(crate) fn begin_pass(turn: &mut Turn<'_, Reservations>, request: BeginPass) {
    let mut compared = turn.get(&RECONCILED, &0).unwrap_or_default();
    compared.begin(request.from, request.until, turn.now());
    turn.put(&RECONCILED, &0, &compared);
}

pub(crate) fn mark_reconciled(turn: &mut Turn<'_, Reservations>, request: MarkReconciled) {
    let mut compared = turn.get(&RECONCILED, &0).unwrap_or_default();
    compared.complete(request.until);
    turn.put(&RECONCILED, &0, &compared);
}

/// `None` if the payment pays for nothing. The guest may have a confirmation, so it is not refunded without staff.
fn resolve(turn: &mut Turn<'_, Reservations>, payment: &CapturedPayment) -> Option<FindingOutcome> {
    let (id, captured) = (payment.reservation, payment.captured);
    let found = find(turn, id);
    let Some(difference) = difference(found.as_ref(), payment) else { return Some(FindingOutcome::Agreed) };
    let mut reservation = found?;
    let now = clock::now(turn, reservation.hotel);
    let outcome = match difference {
        Difference::RefundDue(due) => {
            let reason = match reservation.status() {
                _ if reservation.accepted_payments().all(|known| known.id != payment.payment) => {
                    RefundReason::TooLate
                }
                status if status.takes_rooms() => RefundReason::Changed,
                _ => RefundReason::Cancelled,
            };
            refund::order(turn, id, payment.payment, Money::new(due, captured.currency), reason);
            return Some(FindingOutcome::Refunded);
        }
        // As the event that was lost would have.
        Difference::Receive if receive(turn, &mut reservation, payment.payment, captured, now) => {
            FindingOutcome::Confirmed
        }
        Difference::Receive => {
            // The payment is no longer open.
            save(turn, reservation, now);
            return None;
        }
        Difference::CancelAgain => {
            cancel_again(turn, &mut reservation, payment, now);
            FindingOutcome::Cancelled
        }
        Difference::Update => FindingOutcome::Updated,
    };
    Posting::at(turn, &reservation, now).refunds(&mut reservation, payment.payment, payment.refunds);
    save(turn, reservation, now);
    Some(outcome)
}

/// The refund shows that the reservation was cancelled, and the amount kept is the fee. The guest was already notified.
fn cancel_again(
    turn: &mut Turn<'_, Reservations>,
    reservation: &mut Reservation,
    payment: &CapturedPayment,
    now: Timestamp,
) {
    if reservation.status().takes_rooms() {
        release_rooms(turn, reservation, now);
    }
    reservation.open_payment.take_if(|open| *open == payment.payment);
    cancel_open_payment(turn, reservation);
    if reservation.status() != Status::Cancelled {
        record(reservation, now, TimelineEvent::Cancelled);
    }
    let posting = Posting::at(turn, reservation, now);
    if !reservation.was_paid() {
        posting.payment(reservation, payment.payment, payment.captured.amount);
    }
    set_state(
        turn,
        reservation,
        State::Cancelled { by: reservation.cancelled_by(), refund: payment.captured.amount - payment.left() },
    );
    for known in &mut reservation.payments {
        known.for_due_at_hotel = 0;
        if known.id == payment.payment {
            known.promised = known.captured - payment.left();
        }
    }
    // The refunds of other payments follow when those are compared, and lower it.
    let fee = reservation.totals().fee_max;
    posting.void_stay(reservation, FeeKind::Cancellation, fee);
}
