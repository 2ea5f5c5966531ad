//! Findings: discrepancies between the bank, this service and `reservations`. Most are repaired by sending
//! `reservations` the payment's current state; the rest wait for staff.

use contracts::payments::{
    Finding, FindingKind, FindingOutcome, MailAffectedGuest, PaymentDiffers, PaymentMissing,
    PaymentReconciled, Refusal, ReportFinding, ResolveFinding,
};
use contracts::reservations::ReconcilePayment;
use contracts::scope;
use domain::{HotelId, PaymentId, ReservationId};

use super::refund::check_note;
use super::{lost_booking, mail_key, save};
use crate::state::{FINDINGS, PAYMENTS, RECONCILED, Record};
use crate::{Effect, Timer, Turn, access, limits};

const DAY_SECS: i64 = 24 * 3600;

/// A captured payment and its reservation differ.
#[group::handler]
fn payment_differs(turn: &mut Turn<'_>, request: PaymentDiffers) {
    let record = turn
        .get(&PAYMENTS, &request.payment)
        .filter(|record| record.version == request.version && !record.unmatched);
    let Some(record) = record else { return };
    match turn.get(&FINDINGS, &request.payment).filter(|finding| finding.outcome.is_none()) {
        // A repair is under way, and its timer resends the payment.
        Some(open) if !open.kind.needs_staff() => return,
        Some(_) => {}
        None => raise(turn, &record, FindingKind::ReservationDiffers),
    }
    send(turn, &record);
}

/// Reservations has found that a cancellation or a change was lost.
#[group::handler]
fn reported(turn: &mut Turn<'_>, request: ReportFinding) {
    let ReportFinding { payment, reservation, hotel, kind, outcome } = request;
    // A lost change can be superseded, for example by a cancellation. Other findings for staff stay until
    // they are resolved.
    let stays = |finding: Finding| {
        finding.outcome.is_none() && finding.kind.needs_staff() && finding.kind != FindingKind::ChangeLost
    };
    if turn.get(&FINDINGS, &payment).is_some_and(stays) {
        return;
    }
    put(turn, payment, reservation, Some(hotel), kind);
    if let Some(outcome) = outcome {
        end(turn, payment, outcome, None);
    }
}

/// A reservation refers to a payment that neither this service nor the bank has.
#[group::handler]
fn payment_missing(turn: &mut Turn<'_>, request: PaymentMissing) {
    let PaymentMissing { pass, payment, reservation, hotel } = request;
    let compared = turn.get(&RECONCILED, &0).unwrap_or_default();
    if compared.pass != Some(pass) || turn.has(&PAYMENTS, &payment) {
        return;
    }
    if super::account::of_hotel(turn, hotel).is_empty() {
        put(turn, payment, reservation, Some(hotel), FindingKind::PaymentMissing);
    } else {
        // The pass over one of the hotel's own accounts may be about to restore the payment.
        turn.schedule(turn.now().plus_secs(limits::FINDING_RETRY_SECS), Timer::StillMissing(request));
    }
}

/// A timer: see [`payment_missing`].
pub(super) fn still_missing(turn: &mut Turn<'_>, missing: PaymentMissing) {
    let PaymentMissing { payment, reservation, hotel, .. } = missing;
    if !turn.has(&PAYMENTS, &payment) && !turn.has(&FINDINGS, &payment) {
        put(turn, payment, reservation, Some(hotel), FindingKind::PaymentMissing);
    }
}

/// Reservations has compared the payment, and has repaired the differences.
#[group::handler]
fn payment_reconciled(turn: &mut Turn<'_>, request: PaymentReconciled) {
    let PaymentReconciled { payment, outcome } = request;
    if let Some(record) = turn.get(&PAYMENTS, &payment).filter(|record| record.unmatched) {
        // This is the reply to a resend. It matters only if the reservation has accepted the payment after
        // all.
        if outcome != FindingOutcome::Confirmed || !record.has_receipt() {
            return;
        }
        let record = Record { unmatched: false, ..record };
        save(turn, &record);
        put(turn, payment, record.reservation, record.hotel(), FindingKind::ReservationDiffers);
    }
    if turn.get(&FINDINGS, &payment).is_some_and(|finding| !finding.kind.needs_staff()) {
        end(turn, payment, outcome, None);
    }
}

#[group::handler]
fn resolve_finding(turn: &mut Turn<'_>, request: ResolveFinding) -> Result<Finding, Refusal> {
    let ResolveFinding { payment, note } = request;
    let may = |finding: &Finding| access::may(turn.caller(), finding.hotel, scope::BILLING_WRITE);
    let finding = turn.get(&FINDINGS, &payment).filter(|finding| finding.kind.needs_staff() && may(finding));
    let finding = finding.ok_or(Refusal::NoSuchFinding)?;
    check_note(&note)?;
    // If the finding is already closed, this is a retry after a lost reply.
    if finding.outcome.is_none() {
        end(turn, payment, FindingOutcome::Resolved, Some(note));
    }
    turn.get(&FINDINGS, &payment).ok_or(Refusal::NoSuchFinding)
}

#[group::handler]
fn mail_affected_guest(turn: &mut Turn<'_>, request: MailAffectedGuest) -> Result<Finding, Refusal> {
    let payment = request.payment;
    let finding = turn
        .get(&FINDINGS, &payment)
        .filter(|finding| access::may(turn.caller(), finding.hotel, scope::BILLING_WRITE));
    let mut finding = finding.ok_or(Refusal::NoSuchFinding)?;
    if finding.mailed_at.is_some() {
        return Ok(finding);
    }
    // The email would be misleading while it is unknown whether the booking stands, or after staff have
    // settled the matter.
    let is_due =
        finding.outcome.map_or(finding.kind.needs_staff(), |outcome| outcome != FindingOutcome::Resolved);
    if !finding.guest_affected || !is_due {
        return Err(Refusal::NothingToMail);
    }
    // No writes above this line, no refusals below it.
    finding.mailed_at = Some(turn.now());
    turn.put(&FINDINGS, &payment, &finding);
    turn.effect(mail_key(payment), &Effect::MailLoss { payment, refund: None });
    Ok(finding)
}

/// Records a finding for a payment that exists here.
pub(super) fn raise(turn: &mut Turn<'_>, record: &Record, kind: FindingKind) {
    if !kind.needs_staff() {
        schedule(turn, record.id);
    }
    put(turn, record.id, record.reservation, record.hotel(), kind);
}

/// Sends `reservations` the current state of a captured payment. The reply is [`PaymentReconciled`].
pub(super) fn send(turn: &mut Turn<'_>, record: &Record) {
    if let Some(payment) = record.to_captured() {
        turn.emit(record.reservation.0, ReconcilePayment { payment });
    }
}

/// Ends an open finding.
pub(super) fn end(turn: &mut Turn<'_>, payment: PaymentId, outcome: FindingOutcome, note: Option<String>) {
    let finding = turn.get(&FINDINGS, &payment).filter(|finding| finding.outcome.is_none());
    if let Some(mut finding) = finding {
        let now = turn.now();
        // A guest who cancelled must not be told that the booking was lost, or that it still stands.
        finding.guest_affected &= outcome != FindingOutcome::Cancelled;
        let ended = Finding { outcome: Some(outcome), ended_at: Some(now), note, ..finding };
        turn.put(&FINDINGS, &payment, &ended);
        turn.schedule(now.plus_secs(limits::FINDING_DAYS * DAY_SECS), Timer::ForgetFinding(payment));
        lost_booking::hold_rooms(turn, ended.reservation);
    }
}

/// Timer: resends the payment, because the reply from `reservations` is late or was lost in a rollback.
pub(super) fn retry(turn: &mut Turn<'_>, payment: PaymentId) {
    let finding = turn.get(&FINDINGS, &payment);
    let finding = finding.filter(|finding| finding.outcome.is_none() && !finding.kind.needs_staff());
    let Some(_) = finding else { return };
    match turn.get(&PAYMENTS, &payment).filter(|record| record.to_captured().is_some()) {
        Some(record) => {
            schedule(turn, payment);
            send(turn, &record);
        }
        None => end(turn, payment, FindingOutcome::Refunded, None),
    }
}

/// Timer: deletes a closed finding after its retention period.
pub(super) fn forget(turn: &mut Turn<'_>, payment: PaymentId) {
    let oldest = turn.now().plus_secs(-limits::FINDING_DAYS * DAY_SECS);
    if turn.get(&FINDINGS, &payment).and_then(|finding| finding.ended_at).is_some_and(|at| at <= oldest) {
        turn.remove(&FINDINGS, &payment);
    }
}

fn schedule(turn: &mut Turn<'_>, payment: PaymentId) {
    turn.schedule(turn.now().plus_secs(limits::FINDING_RETRY_SECS), Timer::RetryFinding(payment));
}

/// Writes an open finding, replacing any earlier one for the payment.
fn put(
    turn: &mut Turn<'_>,
    payment: PaymentId,
    reservation: ReservationId,
    hotel: Option<HotelId>,
    kind: FindingKind,
) {
    let mut guest_affected = kind.affects_guest();
    let mut mailed_at = None;
    if let Some(before) = turn.get(&FINDINGS, &payment) {
        // After a lost cancellation or change, the email would wrongly tell the guest that the booking is
        // unchanged.
        guest_affected |=
            before.guest_affected && !matches!(kind, FindingKind::CancellationLost | FindingKind::ChangeLost);
        // An earlier email told the guest that the booking stands, so a lost booking needs a new one.
        mailed_at = before.mailed_at.filter(|_| kind != FindingKind::BookingLost);
    }
    let finding = Finding {
        payment,
        reservation,
        hotel,
        kind,
        found_at: turn.now(),
        outcome: None,
        ended_at: None,
        note: None,
        guest_affected,
        mailed_at,
    };
    turn.put(&FINDINGS, &payment, &finding);
}
