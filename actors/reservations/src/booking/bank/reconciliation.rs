//! Reconciles a reservation with its payments and with its recovery records at the bank,
//! after a group has lost log entries. Only known facts are re-entered. A fee is never inferred from the
//! remaining balance: staff decide.

use contracts::payments::{
    CapturedPayment, FindingKind, FindingOutcome, PAGE_MAX, PaymentReconciled, PaymentUnmatched, Reconciled,
    RecoveryRecord, RecoveryRecordKind, ReportFinding, RestoreVoid, WriteRecoveryRecord,
};
use contracts::reservations::{
    BeginPass, BookingState, CancelledCharges, CompareCaptured, Compared, FolioItem, GetBookingStates,
    GetReconciledUntil, ListPaid, LostChange, MarkReconciled, PaidReservation, PaymentSucceeded,
    ReconcilePayment, ReconcileRecoveryRecord, Reservation, ResumeCharges, State, Status, StayStatus,
    TimelineEvent,
};
use domain::{Money, PaymentId, ReservationId};
use group::View;
use protocol::Timestamp;

use super::payment::{keep_details, receive, refund_reason};
use crate::Turn;
use crate::booking::dues::collect;
use crate::booking::indexes::PAID;
use crate::booking::trees::{CARD_GENERATIONS, RECONCILED};
use crate::booking::{cancel_open_payment, find, is_active, record, release_rooms, save, set_state};
use crate::folio::agreement::{Difference, difference};
use crate::folio::{Posting, refund};
use crate::frame::clock;
use crate::records::RESERVATIONS;
use crate::records::timer::Timer;

#[group::handler]
fn compare_captured(view: &View<'_>, request: &CompareCaptured) -> Compared {
    let mut compared = Compared::default();
    for payment in request.payments.iter().take(PAGE_MAX as usize) {
        let reservation = view.get(&RESERVATIONS, &payment.reservation);
        if difference(reservation.as_ref(), payment).is_none() {
            continue;
        }
        // With a test clock that is ahead, `updated_at` can be in the future.
        let just_now = |reservation: Reservation| {
            reservation.updated_at > request.until && reservation.updated_at <= view.now()
        };
        if reservation.is_some_and(just_now) {
            compared.in_progress = true;
        } else {
            compared.differing.push(payment.payment);
        }
    }
    compared
}

/// One page of the paid reservations that changed in a period.
#[group::handler]
fn list_paid(view: &View<'_>, request: &ListPaid) -> Vec<PaidReservation> {
    let after = request.after.unwrap_or((request.from, ReservationId(0)));
    let rows = view.scan_after(&PAID, &(), &after, false).take_while(|((at, _), ())| *at <= request.until);
    let paid = rows.filter_map(|((changed_at, id), ())| {
        let reservation = view.get(&RESERVATIONS, &id)?;
        let payments = reservation.accepted_payments().map(|payment| payment.id).collect();
        Some(PaidReservation { reservation: id, hotel: reservation.hotel, payments, changed_at })
    });
    paid.take(PAGE_MAX as usize).collect()
}

#[group::handler]
fn booking_states(view: &View<'_>, request: &GetBookingStates) -> Vec<Option<BookingState>> {
    let generation = view.generation();
    let state = |(id, payment): &(ReservationId, PaymentId)| {
        let is_card_since_loss = view.get(&CARD_GENERATIONS, &(*id, *payment)) == Some(generation);
        Some(BookingState { is_card_since_loss, ..booking_state(&view.get(&RESERVATIONS, id)?) })
    };
    request.payments.iter().take(PAGE_MAX as usize).map(state).collect()
}

fn booking_state(reservation: &Reservation) -> BookingState {
    let lost_number = match reservation.dues.lost {
        Some(LostChange::Change { number }) => number,
        Some(LostChange::Cancellation) | None => 0,
    };
    let is_cancellation_lost = reservation.dues.lost == Some(LostChange::Cancellation);
    BookingState {
        status: reservation.status(),
        was_confirmed: reservation.was_confirmed(),
        was_cancelled: reservation.has_event(TimelineEvent::Cancelled) || is_cancellation_lost,
        was_reinstated: reservation.reinstatements() > 0,
        is_card_since_loss: false,
        change: reservation.dues.changes_at_bank.max(lost_number),
        is_cancellation_lost,
        updated_at: reservation.updated_at,
    }
}

/// Records at the bank that a reservation was cancelled, or that the amount to charge to its saved card has
/// changed.
pub(in crate::booking) fn write_recovery_record(
    turn: &mut Turn<'_>,
    before: Option<&Reservation>,
    after: &mut Reservation,
) {
    let Some(before) = before.filter(|before| before.was_confirmed()) else { return };
    let card = after.dues.card.as_ref().map(|card| card.payment);
    let by_card = || after.accepted_payments().find(|paid| paid.method.is_none()).map(|paid| paid.id);
    let Some(payment) = card.or_else(by_card) else { return };
    let is_reinstated = after.reinstatements() > before.reinstatements();
    // A recovery record of a cancellation has no number, so a later cancellation is recorded as a numbered change.
    let is_cancelled_again =
        before.reinstatements() > 0 && before.status() != Status::Cancelled && after.cancelled_by().is_some();
    let kind = match after.state {
        State::Cancelled { by: Some(_), .. }
            if before.status() != Status::Cancelled && !is_cancelled_again =>
        {
            RecoveryRecordKind::Cancelled { fee: (fees(after) - after.folio.discount_on_stay()).max(0) }
        }
        State::Cancelled { .. } if !is_cancelled_again => return,
        _ if is_reinstated
            || is_cancelled_again
            || (card.is_some() && is_hidden_from_bank(before, after)) =>
        {
            let number = after.dues.changes_at_bank.saturating_add(1);
            after.dues.changes_at_bank = number;
            // The last lost change has now been re-entered. A charge may have fallen due meanwhile.
            if after.dues.lost == Some(LostChange::Change { number }) {
                turn.schedule(turn.now(), Timer::Collect(after.id));
            }
            if is_reinstated {
                RecoveryRecordKind::Reinstated { number }
            } else {
                RecoveryRecordKind::Changed { number }
            }
        }
        _ => return,
    };
    let record = RecoveryRecord { reservation: after.id, payment, kind };
    turn.emit(after.id.0, WriteRecoveryRecord { record });
}

/// Whether restoring `before` from a backup would charge the card wrongly, with no charge at the bank to
/// reveal the change. For example, the guest has paid the balance in cash, or has shortened the stay.
fn is_hidden_from_bank(before: &Reservation, after: &Reservation) -> bool {
    let terms = |reservation: &Reservation| (reservation.dates(), reservation.booked_total());
    let by_card = |one: &Reservation| one.accepted_payments().filter(|paid| paid.method.is_none()).count();
    let is_settled_at_desk =
        after.due_from_guest() < before.due_from_guest() && by_card(before) == by_card(after);
    let no_shows =
        |one: &Reservation| one.stays.iter().filter(|stay| stay.state.status() == StayStatus::NoShow).count();
    is_settled_at_desk
        || is_active(after) && (terms(before) != terms(after) || no_shows(before) > no_shows(after))
}

fn fees(reservation: &Reservation) -> i64 {
    reservation.folio.sum(FolioItem::is_fee)
}

/// Reapplies a lost cancellation, or reports a lost change. A booking that was lost entirely has a separate
/// finding.
#[group::handler]
fn reconcile_recovery_record(
    turn: &mut Turn<'_>,
    ReconcileRecoveryRecord { record, .. }: ReconcileRecoveryRecord,
) {
    let lacks = |reservation: &Reservation| {
        reservation.was_confirmed() && booking_state(reservation).lacks(record.kind)
    };
    let Some(mut reservation) = find(turn, record.reservation).filter(lacks) else { return };
    let now = clock::now(turn, reservation.hotel);
    let (kind, is_settled) = match record.kind {
        RecoveryRecordKind::Cancelled { fee } if reservation.status() == Status::Confirmed => {
            // The fee can be edited in the bank's dashboard, so it is clamped.
            let fee =
                fee.saturating_sub(fees(&reservation)).clamp(0, *reservation.currency.charge_limits().end());
            let charges = cancel_again(turn, &mut reservation, fee, now);
            // Refund orders state totals, so refunds that the bank has already made are not repeated.
            let refund = refund::refund_overpayment(turn, &mut reservation);
            let earlier: i64 = reservation.accepted_payments().map(|paid| paid.refunds.sent()).sum();
            reservation.state = State::Cancelled { by: None, refund: refund + earlier, charges };
            (FindingKind::CancellationLost, reservation.totals().due == 0)
        }
        // The front desk has since recorded an arrival or a no-show.
        RecoveryRecordKind::Cancelled { .. } => {
            reservation.dues.lost = Some(LostChange::Cancellation);
            (FindingKind::CancellationLost, false)
        }
        RecoveryRecordKind::Changed { number } | RecoveryRecordKind::Reinstated { number } => {
            reservation.dues.lost = Some(LostChange::Change { number });
            (FindingKind::ChangeLost, false)
        }
    };
    collect::restart(turn, &mut reservation);
    report(turn, &reservation, record.payment, kind, is_settled.then_some(FindingOutcome::Cancelled));
    save(turn, reservation, now);
}

fn report(
    turn: &mut Turn<'_>,
    reservation: &Reservation,
    payment: PaymentId,
    kind: FindingKind,
    outcome: Option<FindingOutcome>,
) {
    let Reservation { id, hotel, .. } = *reservation;
    turn.emit(id.0, ReportFinding { payment, reservation: id, hotel, kind, outcome });
}

#[group::handler]
fn reconcile_payment(turn: &mut Turn<'_>, request: ReconcilePayment) {
    let key = request.payment.reservation.0;
    let payment = request.payment.payment;
    match resolve(turn, &request.payment) {
        Some(outcome) => turn.emit(key, PaymentReconciled { payment, outcome }),
        None => turn.emit(key, PaymentUnmatched { payment }),
    }
}

/// Changes the row of [`RECONCILED`].
pub(crate) fn update_reconciled(turn: &mut Turn<'_>, change: impl FnOnce(&mut Reconciled)) {
    let mut compared = turn.get(&RECONCILED, &0).unwrap_or_default();
    change(&mut compared);
    turn.put(&RECONCILED, &0, &compared);
}

#[group::handler]
fn begin_pass(turn: &mut Turn<'_>, request: BeginPass) {
    let (now, generation) = (turn.now(), turn.generation());
    update_reconciled(turn, |compared| compared.begin(request.from, request.until, now, generation));
}

#[group::handler]
fn resume_charges(turn: &mut Turn<'_>, request: ResumeCharges) {
    update_reconciled(turn, |compared| compared.catch_up(request.until));
    collect::resume(turn);
}

#[group::handler]
fn mark_reconciled(turn: &mut Turn<'_>, request: MarkReconciled) {
    update_reconciled(turn, |compared| compared.complete(request.until));
}

/// `None` if the payment matches nothing that is due. The guest may hold a confirmation, so only staff can
/// refund it.
fn resolve(turn: &mut Turn<'_>, payment: &CapturedPayment) -> Option<FindingOutcome> {
    let id = payment.reservation;
    let captured = payment.captured;
    let reservation = find(turn, id);
    let Some(difference) = difference(reservation.as_ref(), payment) else {
        return Some(FindingOutcome::Agreed);
    };
    let mut reservation = reservation?;
    let now = clock::now(turn, reservation.hotel);
    let known_lines = reservation.folio.lines.len();
    let outcome = match difference {
        Difference::RefundDue(due) => {
            let is_rejected = reservation.accepted_payments().all(|known| known.id != payment.payment);
            let reason = refund_reason(&reservation, is_rejected);
            refund::order(turn, id, payment.payment, Money::new(due, captured.currency), reason);
            return Some(FindingOutcome::Refunded);
        }
        Difference::RestoreVoid => {
            turn.emit(id.0, RestoreVoid { payment: payment.payment });
            return Some(FindingOutcome::Updated);
        }
        Difference::Void => {
            Posting::at(turn, &reservation, now).void(&mut reservation, payment.payment);
            FindingOutcome::Updated
        }
        Difference::Receive if receive(turn, &mut reservation, lost_event(payment), now) => {
            FindingOutcome::Confirmed
        }
        Difference::Receive => {
            // The payment is no longer open.
            save(turn, reservation, now);
            return None;
        }
        Difference::CancelAgain => {
            cancel_by_refund(turn, &mut reservation, payment, now);
            FindingOutcome::Cancelled
        }
        Difference::Update => FindingOutcome::Updated,
    };
    super::dispute::record_reported(turn, &mut reservation, payment.payment, payment.refunds, now);
    // If a refund was lost here, so was any choice that staff had made for it.
    let posting = Posting::at(turn, &reservation, now);
    posting.refunds(&mut reservation, payment.payment, payment.refunds, &payment.paid_out, false);
    super::own_day::move_lines(turn, &mut reservation, known_lines, payment);
    if difference == Difference::CancelAgain && reservation.totals().refundable > 0 {
        report(turn, &reservation, payment.payment, FindingKind::CancellationLost, None);
    }
    save(turn, reservation, now);
    Some(outcome)
}

/// The event that reported the payment's success.
fn lost_event(payment: &CapturedPayment) -> PaymentSucceeded {
    let entered = payment.entered.as_ref();
    PaymentSucceeded {
        reservation: payment.reservation,
        payment: payment.payment,
        amount: payment.captured,
        method: entered.map(|entered| entered.method),
        by: entered.and_then(|entered| entered.by.clone()),
        invoice: entered.and_then(|entered| entered.invoice),
        payer: entered.and_then(|entered| entered.payer),
        value_date: entered.and_then(|entered| entered.value_date),
    }
}

/// Cancels a reservation when a refund is the only evidence of its cancellation, so the fee is unknown. The
/// remaining money may be a fee, or a refund that never reached the bank, so it stays on the folio as owed to
/// the guest.
fn cancel_by_refund(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    payment: &CapturedPayment,
    now: Timestamp,
) {
    reservation.dues.open_payment.take_if(|open| *open == payment.payment);
    if !reservation.was_paid() {
        let paid = lost_event(payment);
        Posting::at(turn, reservation, now).payment(reservation, paid.payment, paid.amount.amount, None);
        keep_details(turn, reservation, &paid);
    }
    let by = reservation.cancelled_by();
    let refund = payment.captured.amount - payment.left();
    for known in &mut reservation.billing.payments {
        known.for_due_at_hotel = 0;
        if known.id == payment.payment {
            known.promised = refund;
        }
    }
    let charges = cancel_again(turn, reservation, 0, now);
    collect::restart(turn, reservation);
    reservation.state = State::Cancelled { by, refund, charges };
}

/// Re-enters a lost cancellation. The guest has already been notified.
fn cancel_again(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    fee: i64,
    now: Timestamp,
) -> Option<CancelledCharges> {
    let has_charges = reservation.state == State::Confirmed;
    if reservation.status().takes_rooms() {
        release_rooms(turn, reservation, now);
    }
    cancel_open_payment(turn, reservation);
    if reservation.status() != Status::Cancelled {
        record(reservation, now, TimelineEvent::Cancelled);
    }
    set_state(turn, reservation, State::Cancelled { by: None, refund: 0, charges: None });
    let charges = Posting::at(turn, reservation, now).cancel(reservation, fee);
    // Payments at the hotel may have been lost too.
    has_charges.then_some(CancelledCharges { collectable: 0, ..charges })
}

#[group::handler]
fn get_reconciled_until(view: &View<'_>, _: GetReconciledUntil) -> contracts::payments::ReconciledUntil {
    view.get(&RECONCILED, &0).unwrap_or_default().reply(view.generation())
}
