//! A change that is awaiting payment. The rooms of both the old and the new stay are held for the usual hold
//! time. If it expires, the old stay remains.

use contracts::payments::CancelPayment;
use contracts::reservations::{ChangeStatus, PendingChange, Reservation, StayChange, TimelineEvent};
use domain::{Money, PaymentId};
use protocol::Timestamp;

use super::take_effect;
use crate::booking::record;
use crate::booking::sale::hold_limits;
use crate::booking::sale::hold_limits::End;
use crate::frame::clock::HotelClock;
use crate::inventory::room_nights;
use crate::records::timer::Timer;
use crate::{Turn, frame};

/// Holds a change until it is paid. The caller has taken the rooms.
pub(super) fn begin(turn: &mut Turn<'_>, reservation: &mut Reservation, change: StayChange) {
    let clock = HotelClock::new(turn, reservation.hotel);
    let expires_at = clock.now.plus_secs(frame::settings(turn).hold_secs.into());
    let change = StayChange { status: ChangeStatus::AwaitingPayment, expires_at: Some(expires_at), ..change };
    reservation.changes.pending = Some(Box::new(PendingChange { change, extended: false }));
    record(reservation, clock.now, TimelineEvent::ChangeHeld);
    clock.schedule(turn, expires_at, reservation.id, Timer::ExpireHold(reservation.id));
}

/// Ends the pending change, if any, and releases the rooms that only the new stay needs.
pub(crate) fn end(turn: &mut Turn<'_>, reservation: &mut Reservation, now: Timestamp) {
    let Some(change) = reservation.pending_change() else { return };
    let old = room_nights::booked(reservation);
    let both = room_nights::of_both(&old, &room_nights::after_change(reservation, &change.quote));
    room_nights::exchange(turn, reservation, &both, &old, now);
    give_up(turn, reservation, now);
}

/// Ends the pending change, if any. The caller releases its rooms.
pub(super) fn give_up(turn: &mut Turn<'_>, reservation: &mut Reservation, now: Timestamp) {
    let Some(pending) = reservation.changes.pending.take() else { return };
    if let Some(payment) = pending.change.payment {
        turn.emit(reservation.id.0, CancelPayment { payment, expect: None });
    }
    hold_limits::end(turn, reservation.id, End::Unpaid);
    record(reservation, now, TimelineEvent::ChangeEnded);
}

/// Applies the pending change if this is its payment, and returns whether it did.
pub(crate) fn pay(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    payment: PaymentId,
    amount: Money,
    now: Timestamp,
) -> bool {
    let is_paid = |change: &StayChange| {
        change.payment == Some(payment) && Money::new(change.payable, change.quote.currency) == amount
    };
    let Some(pending) = reservation.changes.pending.take_if(|pending| is_paid(&pending.change)) else {
        return false;
    };
    let new = room_nights::after_change(reservation, &pending.change.quote);
    let both = room_nights::of_both(&room_nights::booked(reservation), &new);
    room_nights::exchange(turn, reservation, &both, &new, now);
    hold_limits::end(turn, reservation.id, End::Settled);
    take_effect(turn, reservation, pending.change, now, false);
    true
}
