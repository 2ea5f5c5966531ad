//! A payment succeeded: the reservation is confirmed. If its hold has expired, the rooms are taken again if they are still
//! free; otherwise the payment is refunded in full.

use contracts::payments::RefundReason;
use contracts::reservations::{
    PaymentState, PaymentSucceeded, Refund, RefundStatus, Reservation, Status, TimelineEvent,
};
use domain::{Money, PaymentId};
use group::Turn;

use super::change_stay::changes;
use super::{confirm, find, record, save, send_refund};
use crate::calendar::{Calendar, last_night};
use crate::state::{CHANGES, ROOMS};
use crate::{Reservations, clock, zone};

pub(super) fn payment_succeeded(turn: &mut Turn<'_, Reservations>, request: PaymentSucceeded) {
    let PaymentSucceeded { reservation: id, payment, amount } = request;
    let Some(reservation) = find(turn, id) else {
        send_refund(turn, id, payment, amount, RefundReason::TooLate);
        return;
    };
    match (reservation.status, &reservation.payment) {
        // A repeated event.
        (_, PaymentState::Paid { payment: paid, .. }) if *paid == payment => {}
        (Status::Held, _) if amount == reservation.total() => paid(turn, reservation, payment, amount),
        _ if reservation.due_at_hotel() == amount.amount && amount == reservation.total() => {
            paid_later(turn, reservation, payment, amount);
        }
        (Status::Expired, PaymentState::Unpaid | PaymentState::Open(_))
            if amount == reservation.total() && take_rooms_again(turn, &reservation) =>
        {
            let mut reservation = reservation;
            let now = clock::now(turn, reservation.hotel());
            record(&mut reservation, now, TimelineEvent::RoomsTakenAgain);
            paid(turn, reservation, payment, amount);
        }
        (
            Status::Held
            | Status::Confirmed
            | Status::CheckedIn
            | Status::CheckedOut
            | Status::Expired
            | Status::Cancelled
            | Status::NoShow,
            _,
        ) => refund_late_payment(turn, reservation, payment, amount),
    }
}

/// Takes the rooms of an expired hold again, for all nights or for none. Restrictions do not count: the hotel had promised the
/// stay when it was held. The stay must not have begun before the business date.
fn take_rooms_again(turn: &mut Turn<'_, Reservations>, reservation: &Reservation) -> bool {
    let (room_type, stay, rooms) = (reservation.room_type(), reservation.stay(), reservation.quote.rooms);
    let Some(facts) = turn.get(&ROOMS, &room_type) else { return false };
    let mut calendar = Calendar::of_turn(turn, room_type, stay.check_in(), last_night(stay));
    let now = clock::now(turn, reservation.hotel());
    let is_free = stay.nights().all(|night| calendar.free(night, facts.rooms) >= rooms);
    if !is_free || stay.check_in() < facts.times.business_date(&zone::in_turn(turn, &facts.time_zone), now) {
        return false;
    }
    calendar.take(stay, i64::from(rooms));
    calendar.write(turn);
    calendar.notify(turn, reservation.hotel(), stay, facts.rooms, now);
    true
}

fn paid(turn: &mut Turn<'_, Reservations>, mut reservation: Reservation, payment: PaymentId, amount: Money) {
    reservation.payment = PaymentState::Paid { payment, amount: amount.amount };
    let now = clock::now(turn, reservation.hotel());
    confirm(turn, &mut reservation, now);
    save(turn, reservation, now);
}

/// The reservation was confirmed before, to be paid at the hotel.
fn paid_later(
    turn: &mut Turn<'_, Reservations>,
    mut reservation: Reservation,
    payment: PaymentId,
    amount: Money,
) {
    reservation.payment = PaymentState::Paid { payment, amount: amount.amount };
    let mut changes = changes(turn, reservation.id);
    if changes.number > 0 {
        changes.due_at_hotel = 0;
        changes.begin(&reservation);
        turn.put(&CHANGES, &reservation.id, &changes);
    }
    let now = clock::now(turn, reservation.hotel());
    record(&mut reservation, now, TimelineEvent::PaidLater);
    save(turn, reservation, now);
}

/// Refunds a payment for a reservation that is not held any more or that another payment has paid, or a payment of the wrong
/// amount.
pub(super) fn refund_late_payment(
    turn: &mut Turn<'_, Reservations>,
    mut reservation: Reservation,
    payment: PaymentId,
    amount: Money,
) {
    send_refund(turn, reservation.id, payment, amount, RefundReason::TooLate);
    match reservation.payment {
        // The payment that confirmed the reservation stays; the timeline and payments record the other one.
        PaymentState::Paid { .. } => {}
        // Also of a hold whose stay was changed to one for 0, which is confirmed, and of a booking that is paid at the hotel and
        // whose stay was changed while the payment was recorded: the new total is still due.
        PaymentState::Unpaid | PaymentState::Open(_)
            if reservation.status == Status::Held
                || is_free_of_charge(&reservation)
                || reservation.due_at_hotel() > 0 =>
        {
            reservation.payment = PaymentState::Unpaid;
        }
        PaymentState::Unpaid | PaymentState::Open(_) => {
            reservation.payment = PaymentState::Paid { payment, amount: amount.amount };
            reservation.refund = Some(Refund { amount: amount.amount, status: RefundStatus::Pending });
        }
    }
    let now = clock::now(turn, reservation.hotel());
    record(&mut reservation, now, TimelineEvent::PaidTooLate);
    save(turn, reservation, now);
}

/// Whether it was confirmed without a payment, because its total is 0.
fn is_free_of_charge(reservation: &Reservation) -> bool {
    reservation.quote.total == 0 && reservation.was_confirmed() && reservation.status != Status::Cancelled
}
