//! A change that waits for its payment. The rooms of both stays are held for as long as a hold lasts; then the old stay stands.

use contracts::payments::{self, NotPayable, Quoted, RefundReason};
use contracts::reservations::{
    AdmissionEnd, AdmissionId, ChangeStatus, OpenPayment, PaymentAccepted, PaymentFailed, PaymentSucceeded,
    Reservation, StayChange, TimelineEvent,
};
use domain::{PaymentId, ReservationId};
use group::Turn;
use protocol::Timestamp;

use super::change_stay::{changes, take_effect};
use super::{change_due, end_admission, find, record, save, send_refund};
use crate::changes::{Changes, PendingChange};
use crate::clock::HotelClock;
use crate::payable::payable_change;
use crate::state::{CHANGES, HOTELS, SETTINGS, Timer};
use crate::{Reservations, clock, taken};

/// Holds a change until it is paid. The caller has taken the rooms and writes `changes`.
pub(super) fn begin(
    turn: &mut Turn<'_, Reservations>,
    reservation: &mut Reservation,
    changes: &mut Changes,
    change: StayChange,
    admission: Option<(String, AdmissionId)>,
) {
    let clock = HotelClock::of(turn, reservation.hotel());
    let settings = turn.get(&SETTINGS, &0).unwrap_or_default();
    let expires_at = clock.now.plus_secs(i64::from(settings.hold_secs));
    let paid_as = reservation.id.for_change(changes.number);
    let (status, expires_at_shown) = (ChangeStatus::AwaitingPayment, Some(expires_at));
    let change = StayChange { status, expires_at: expires_at_shown, paid_as: Some(paid_as), ..change };
    changes.pending = Some(PendingChange { change, extended: false, admission });
    record(reservation, clock.now, TimelineEvent::ChangeHeld);
    clock.schedule(turn, expires_at, paid_as, Timer::ExpireHold(paid_as));
}

/// Ends a change that waits, and releases the rooms that only the new stay needs.
pub(super) fn end(
    turn: &mut Turn<'_, Reservations>,
    reservation: &mut Reservation,
    changes: &mut Changes,
    now: Timestamp,
) {
    let Some(pending) = &changes.pending else { return };
    let old = taken::of_quote(&reservation.quote);
    let both = taken::of_both(&old, &taken::of_quote(&pending.change.quote));
    taken::exchange(turn, reservation.hotel(), &both, &old, now);
    give_up(turn, reservation, changes, now);
}

/// Ends a change that waits. The caller releases its rooms.
pub(super) fn give_up(
    turn: &mut Turn<'_, Reservations>,
    reservation: &mut Reservation,
    changes: &mut Changes,
    now: Timestamp,
) {
    let Some(pending) = changes.pending.take() else { return };
    if let Some(payment) = pending.change.payment {
        turn.emit(reservation.id.0, payments::CancelPayment { payment });
    }
    if let Some((owner, admission)) = pending.admission {
        end_admission(turn, reservation.id, owner, admission, AdmissionEnd::Released);
    }
    record(reservation, now, TimelineEvent::ChangeEnded);
}

/// The change that is paid under this id, while it waits.
fn pending(turn: &Turn<'_, Reservations>, paid_as: ReservationId) -> Option<(Reservation, Changes)> {
    let reservation = find(turn, paid_as.reservation())?;
    let changes = changes(turn, reservation.id);
    let waits = changes.pending.as_ref().is_some_and(|pending| pending.change.paid_as == Some(paid_as));
    waits.then_some((reservation, changes))
}

/// The time to pay is over. A timer of an extended change has nothing to do: there is another one.
pub(super) fn expire(turn: &mut Turn<'_, Reservations>, paid_as: ReservationId) {
    let Some((mut reservation, mut changes)) = pending(turn, paid_as) else { return };
    let now = clock::now(turn, reservation.hotel());
    let expires_at = changes.pending.as_ref().and_then(|pending| pending.change.expires_at);
    if expires_at.is_none_or(|expires_at| expires_at <= now) {
        end(turn, &mut reservation, &mut changes, now);
        turn.put(&CHANGES, &reservation.id, &changes);
        save(turn, reservation, now);
    }
}

pub(super) fn open(turn: &mut Turn<'_, Reservations>, request: OpenPayment) {
    let OpenPayment { reservation: paid_as, payment } = request;
    let answer = match pending(turn, paid_as) {
        None => change_due::open(turn, &request).ok_or(NotPayable::NotHeld),
        Some((reservation, changes)) => match changes.pending.as_ref().and_then(|found| found.change.payment)
        {
            Some(other) if other != payment => Err(NotPayable::PaymentOpen),
            Some(_) | None => Ok(open_change(turn, reservation, changes, payment)),
        },
    };
    turn.emit(paid_as.0, Quoted { payment, answer });
}

fn open_change(
    turn: &mut Turn<'_, Reservations>,
    mut reservation: Reservation,
    mut changes: Changes,
    payment: PaymentId,
) -> payments::Payable {
    let hotel =
        turn.get(&HOTELS, &reservation.hotel()).expect("a reservation's hotel is never removed").hotel;
    let pending = changes.pending.as_mut().expect("the change waits");
    let payable = payable_change(&reservation, &pending.change, &hotel);
    if pending.change.payment.replace(payment).is_none() {
        let now = clock::now(turn, reservation.hotel());
        record(&mut reservation, now, TimelineEvent::PaymentStarted);
        turn.put(&CHANGES, &reservation.id, &changes);
        save(turn, reservation, now);
    }
    payable
}

pub(super) fn failed(turn: &mut Turn<'_, Reservations>, request: &PaymentFailed) {
    let Some((mut reservation, mut changes)) = pending(turn, request.reservation) else { return };
    if let Some(pending) = &mut changes.pending
        && pending.change.payment == Some(request.payment)
    {
        pending.change.payment = None;
        let now = clock::now(turn, reservation.hotel());
        record(&mut reservation, now, TimelineEvent::PaymentFailed);
        turn.put(&CHANGES, &reservation.id, &changes);
        save(turn, reservation, now);
    }
}

/// The bank accepted the card, which takes longer: extends the time, once.
pub(super) fn accepted(turn: &mut Turn<'_, Reservations>, request: &PaymentAccepted) {
    let Some((mut reservation, mut changes)) = pending(turn, request.reservation) else { return };
    let Some(pending) = &mut changes.pending else { return };
    if pending.extended || pending.change.payment != Some(request.payment) {
        return;
    }
    let clock = HotelClock::of(turn, reservation.hotel());
    let secs = i64::from(turn.get(&SETTINGS, &0).unwrap_or_default().hold_extension_secs);
    let expires_at = pending.change.expires_at.unwrap_or(clock.now).plus_secs(secs);
    pending.extended = true;
    pending.change.expires_at = Some(expires_at);
    clock.schedule(turn, expires_at, request.reservation, Timer::ExpireHold(request.reservation));
    record(&mut reservation, clock.now, TimelineEvent::HoldExtended);
    turn.put(&CHANGES, &reservation.id, &changes);
    save(turn, reservation, clock.now);
}

/// The additional payment succeeded: the stay changes. If the change has ended, the payment is refunded.
pub(super) fn succeeded(turn: &mut Turn<'_, Reservations>, request: PaymentSucceeded) {
    let PaymentSucceeded { reservation: paid_as, payment, amount } = request;
    let waits = pending(turn, paid_as).and_then(|(reservation, mut changes)| {
        let waits = |pending: &mut PendingChange| {
            pending.change.payment == Some(payment) && pending.change.payable == amount.amount
        };
        let pending = changes.pending.take_if(waits)?;
        Some((reservation, changes, pending))
    });
    let Some((mut reservation, mut changes, pending)) = waits else {
        if !change_due::succeeded(turn, &request) {
            too_late(turn, request);
        }
        return;
    };
    let now = clock::now(turn, reservation.hotel());
    let new = taken::of_quote(&pending.change.quote);
    let both = taken::of_both(&taken::of_quote(&reservation.quote), &new);
    taken::exchange(turn, reservation.hotel(), &both, &new, now);
    if let Some((owner, admission)) = pending.admission {
        end_admission(turn, reservation.id, owner, admission, AdmissionEnd::Paid);
    }
    take_effect(turn, &mut reservation, &mut changes, pending.change, Some((payment, amount)), now);
    turn.put(&CHANGES, &reservation.id, &changes);
    save(turn, reservation, now);
}

fn too_late(turn: &mut Turn<'_, Reservations>, request: PaymentSucceeded) {
    let PaymentSucceeded { reservation: paid_as, payment, amount } = request;
    let reservation = find(turn, paid_as.reservation());
    let charges = reservation.as_ref().map(|found| changes(turn, found.id).charges).unwrap_or_default();
    // A repeated event.
    if charges.iter().any(|charge| charge.payment == payment) {
        return;
    }
    send_refund(turn, paid_as, payment, amount, RefundReason::TooLate);
    if let Some(mut reservation) = reservation {
        let now = clock::now(turn, reservation.hotel());
        record(&mut reservation, now, TimelineEvent::PaidTooLate);
        save(turn, reservation, now);
    }
}
