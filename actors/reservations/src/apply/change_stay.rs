//! Changes a stay: releases the rooms of the old one and takes those of the new one, or does neither.

use contracts::reservations::{
    AdmissionEnd, ChangeStatus, ChangeStay, ChangedReservation, PaymentState, Quote, Refusal, Reservation,
    Status, StayChange, TimelineEvent, WithdrawChange,
};
use contracts::{HotelTask, payments};
use domain::PAID_CHANGES_MAX;
use domain::{Money, PaymentId, ReservationId};
use group::Turn;
use protocol::Timestamp;

use super::cancel::Caller;
use super::hold::check_quote;
use super::{
    cancel_open_payment, change_payment, confirm, end_admission, find_expected, find_visible, front_desk,
    invite_to_review, mail, record, save,
};
use crate::booking_window::BookingWindow;
use crate::calendar::Calendar;
use crate::change_terms::{self, check_dates, open_for};
use crate::changes::{Changes, Charge};
use crate::clock::HotelClock;
use crate::state::{BY_HOTEL, CHANGES, ROOMS, SETTINGS};
use crate::taken::{self, Taken};
use crate::{Occasion, Reservations, zone};

pub(super) fn change_stay(
    turn: &mut Turn<'_, Reservations>,
    request: ChangeStay,
) -> Result<ChangedReservation, Refusal> {
    let ChangeStay { reservation: id, expect, quote, penalty, admission } = request;
    let found = find_visible(turn, id)?;
    let mut changes = changes(turn, id);
    // A retry, because the first reply was lost.
    if let Some(change) = made(&found, &changes, &quote) {
        return Ok(ChangedReservation { reservation: found, change });
    }
    let mut reservation = find_expected(turn, id, expect)?;
    check_quote(&quote, &reservation.owner)?;
    let clock = HotelClock::of(turn, reservation.hotel());
    let now = clock.now;
    let by_staff = contracts::staff_may(turn.caller(), reservation.hotel(), HotelTask::Bookings);
    let caller = Caller { principal: turn.caller(), is_staff: by_staff };
    let mut change = change_terms::terms(caller, &reservation, &changes, quote, penalty, now)?;
    let waits = change.payable > 0;
    let is_held = reservation.status == Status::Held;
    // Callers who manage the hotel could close its nights anyway.
    if (waits || is_held) && admission.is_none() && !by_staff {
        return Err(Refusal::NotAdmitted);
    }
    if !is_held && changes.number >= PAID_CHANGES_MAX {
        return Err(Refusal::TooManyChanges { limit: PAID_CHANGES_MAX });
    }
    let before = taken::of_reservation(&reservation, &changes);
    let new = taken::of_quote(&change.quote);
    check_sold(turn, &reservation, &before, &change.quote, now)?;
    let after = if waits { taken::of_both(&taken::of_quote(&reservation.quote), &new) } else { new };
    let time_zone = zone::in_turn(turn, &change.quote.time_zone);
    let today = front_desk::times(turn, &reservation).business_date(&time_zone, now);
    taken::check(turn, &before, &after, today)?;
    // No writes above this line, no refusals below it.
    taken::exchange(turn, reservation.hotel(), &before, &after, now);
    if is_held {
        // The rooms are counted once.
        if let Some(former) = admission.and_then(|new| reservation.admission.replace(new)) {
            end_admission(turn, id, reservation.owner.clone(), former, AdmissionEnd::Refused);
        }
        change.status = ChangeStatus::Done;
        change_hold(turn, &mut reservation, change.quote.clone(), now);
        return Ok(ChangedReservation { reservation: save(turn, reservation, now), change });
    }
    change_payment::give_up(turn, &mut reservation, &mut changes, now);
    changes.begin(&reservation);
    changes.number += 1;
    // What the hotel agrees to is the measure of later changes by the guest.
    changes.agreed_total =
        if by_staff { None } else { changes.agreed_total.or(Some(reservation.quote.total)) };
    let admission = admission.map(|admission| (turn.caller().effective_subject().to_owned(), admission));
    if waits {
        change_payment::begin(turn, &mut reservation, &mut changes, change, admission);
    } else {
        // Nothing is held unpaid.
        if let Some((owner, admission)) = admission {
            end_admission(turn, id, owner, admission, AdmissionEnd::Refused);
        }
        take_effect(turn, &mut reservation, &mut changes, change, None, now);
    }
    let change = current(&changes).expect("a change was just made");
    turn.put(&CHANGES, &id, &changes);
    Ok(ChangedReservation { reservation: save(turn, reservation, now), change })
}

pub(super) fn withdraw_change(
    turn: &mut Turn<'_, Reservations>,
    request: WithdrawChange,
) -> Result<Reservation, Refusal> {
    let mut reservation = find_visible(turn, request.reservation)?;
    let mut changes = changes(turn, reservation.id);
    // Withdrawn before, or ended by itself.
    if changes.pending.is_none() {
        return Ok(reservation);
    }
    // No writes above this line, no refusals below it.
    let now = HotelClock::of(turn, reservation.hotel()).now;
    change_payment::end(turn, &mut reservation, &mut changes, now);
    turn.put(&CHANGES, &reservation.id, &changes);
    Ok(save(turn, reservation, now))
}

pub(super) fn changes(turn: &Turn<'_, Reservations>, reservation: ReservationId) -> Changes {
    turn.get(&CHANGES, &reservation).unwrap_or_default()
}

fn current(changes: &Changes) -> Option<StayChange> {
    changes.pending.as_ref().map(|pending| pending.change.clone()).or_else(|| changes.latest.clone())
}

/// The change that this very quote has made, or that waits for its payment.
fn made(reservation: &Reservation, changes: &Changes, quote: &Quote) -> Option<StayChange> {
    let made = current(changes)?;
    let is_current = made.status == ChangeStatus::AwaitingPayment
        || change_terms::is_same(&reservation.quote, &made.quote);
    (is_current && made.quote.expires_at == quote.expires_at && change_terms::is_same(&made.quote, quote))
        .then_some(made)
}

/// Refuses stays that are not on sale. An offer guarantees the price, not that the hotel still sells these nights.
fn check_sold(
    turn: &Turn<'_, Reservations>,
    reservation: &Reservation,
    own: &Taken,
    quote: &Quote,
    now: Timestamp,
) -> Result<(), Refusal> {
    let facts = turn.get(&ROOMS, &quote.room_type).filter(|facts| facts.hotel == quote.hotel);
    let facts = facts.ok_or(Refusal::NoSuchRoomType)?;
    if now > quote.expires_at || quote.currency != facts.currency || quote.currency != reservation.currency()
    {
        return Err(Refusal::OfferExpired);
    }
    // The guest keeps a rate that has gone off sale since.
    let same_rate = (quote.room_type, quote.rate_plan) == (reservation.room_type(), reservation.rate_plan());
    if !same_rate && !facts.sells(quote.rate_plan) {
        return Err(Refusal::Inactive);
    }
    let horizon_days = turn.get(&SETTINGS, &0).unwrap_or_default().horizon_days;
    let (stay, time_zone) = (quote.stay, zone::in_turn(turn, &facts.time_zone));
    let is_staff = contracts::staff_may(turn.caller(), quote.hotel, HotelTask::Bookings);
    let today = facts.times.business_date(&time_zone, now);
    check_dates(reservation, stay, BookingWindow::new(&time_zone, facts.times, now, horizon_days, is_staff))?;
    let mut calendar = Calendar::of_turn(turn, quote.room_type, stay.check_in(), stay.check_out());
    open_for(&mut calendar, own, reservation, stay, today);
    calendar.check_restrictions(stay)
}

/// Nothing is paid: the hold gets the new stay and total. If the payment that is cancelled here succeeds all the same, it has the
/// former total and is refunded.
fn change_hold(
    turn: &mut Turn<'_, Reservations>,
    reservation: &mut Reservation,
    quote: Quote,
    now: Timestamp,
) {
    cancel_open_payment(turn, reservation);
    reservation.payment = PaymentState::Unpaid;
    reservation.quote = quote;
    record(reservation, now, TimelineEvent::StayChanged);
    if reservation.quote.total == 0 {
        confirm(turn, reservation, now);
    }
}

/// Gives a reservation that is not a hold its new stay. The rooms are exchanged by the caller.
pub(super) fn take_effect(
    turn: &mut Turn<'_, Reservations>,
    reservation: &mut Reservation,
    changes: &mut Changes,
    change: StayChange,
    paid: Option<(PaymentId, Money)>,
    now: Timestamp,
) {
    if let (Some((payment, amount)), Some(paid_as)) = (paid, change.paid_as) {
        changes.charges.push(Charge::new(payment, paid_as, amount.amount));
    }
    changes.returned += change.refund + change.refunded_before;
    changes.kept += change.penalty;
    changes.due_at_hotel = change.due_at_hotel;
    for charge in changes.promise(change.refund) {
        refund_charge(turn, &charge, reservation.currency(), payments::RefundReason::Changed);
    }
    let amount = change.quote.total - change.due_at_hotel;
    // A stay for which nothing was paid before has no payment yet.
    if let Some(first) = changes.charges.first() {
        reservation.payment = PaymentState::Paid { payment: first.payment, amount };
    }
    let place =
        |reservation: &Reservation| (reservation.hotel(), reservation.stay().check_in(), reservation.id);
    turn.remove(&BY_HOTEL, &place(reservation));
    let ends_earlier = change.quote.stay.check_out() < reservation.stay().check_out();
    reservation.quote = change.quote.clone();
    turn.put(&BY_HOTEL, &place(reservation), &());
    if ends_earlier {
        invite_to_review::schedule(turn, reservation);
    }
    changes.show(reservation);
    changes.latest = Some(StayChange { status: ChangeStatus::Done, expires_at: None, ..change });
    record(reservation, now, TimelineEvent::StayChanged);
    mail(turn, reservation.id, Occasion::StayChanged { number: changes.number });
}

/// Requests the refund that a charge's promise needs.
pub(super) fn refund_charge(
    turn: &mut Turn<'_, Reservations>,
    charge: &Charge,
    currency: domain::Currency,
    reason: payments::RefundReason,
) {
    let amount = Money::new(charge.promised, currency);
    let Charge { payment, paid_as: reservation, .. } = *charge;
    match reason {
        payments::RefundReason::Changed => {
            turn.emit(reservation.0, payments::RefundDifference { payment, reservation, amount });
        }
        reason => turn.emit(reservation.0, payments::RefundPayment { payment, reservation, amount, reason }),
    }
}
