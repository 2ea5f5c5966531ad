//! Cancels a reservation. A hold is released free of charge. A guest or partner can cancel a confirmed
//! reservation until the end of the check-in day, and pays the fee that its policy sets at that moment. The
//! hotel can cancel until check-out, with a full refund unless staff set a fee. A stay that staff has entered after it began can be
//! cancelled for at least seven days.

use contracts::reservations::{
    Cancel, CancelledBy, InvalidField, Refusal, Reservation, State, Status, TimelineEvent,
};
use domain::Money;
use protocol::{Principal, Timestamp};

use super::dues::collect;
use super::stay::arrival;
use super::{cancel_open_payment, mail, mail_hotel, record, release_rooms, save, set_state};
use crate::booking::dues::credit::within_rights;
use crate::folio::Posting;
use crate::folio::refund::refund_overpayment;
use crate::frame::{access, clock, zone};
use crate::records::timer::Timer;
use crate::{Occasion, Turn, frame};

#[group::handler]
fn cancel_within_rights(turn: &mut Turn<'_>, request: Cancel) -> Result<Reservation, Refusal> {
    within_rights(turn, request.reservation, |turn| cancel(turn, request))
}

pub(crate) fn cancel(turn: &mut Turn<'_>, request: Cancel) -> Result<Reservation, Refusal> {
    let (reservation, now) = frame::open(turn, &request)?;
    let is_staff = access::is_desk(turn.caller(), reservation.hotel);
    let by = cancelled_by(turn.caller(), &reservation, request.penalty)?;
    let penalty = match reservation.status() {
        Status::Held => held_penalty(request.penalty)?,
        Status::Confirmed => {
            let until = cancellable_until(turn, &reservation, by);
            if now > until {
                return Err(Refusal::TooLateToCancel { until, by });
            }
            paid_penalty(&reservation, by, request.penalty, now)?
        }
        // A retry, because the first reply was lost.
        Status::Cancelled => return Ok(reservation),
        status @ (Status::CheckedIn | Status::CheckedOut | Status::Expired | Status::NoShow) => {
            return Err(Refusal::WrongStatus { status });
        }
    };
    // No writes above this line, no refusals below it.
    Ok(carry_out(turn, reservation, by, penalty, now, request.refunds_at_day_end && is_staff))
}

/// Refunds the overpayment, at once or when the business day ends, and returns it.
pub(super) fn refund(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    now: Timestamp,
    at_day_end: bool,
) -> i64 {
    if !at_day_end || !reservation.accepted_payments().any(|payment| payment.is_at_bank()) {
        return refund_overpayment(turn, reservation);
    }
    Posting::at(turn, reservation, now).take_back_overpaid_shares(reservation);
    let amount = reservation.totals().refundable;
    if amount > 0 {
        let at =
            arrival::times(turn, reservation).end_of_day(&zone::in_turn(turn, &reservation.time_zone), now);
        reservation.billing.refund_due_at = Some(at);
        clock::schedule(turn, reservation, at, Timer::SendRefund);
    }
    amount
}

/// Cancels a reservation that holds rooms. The penalty is in minor units.
pub(crate) fn carry_out(
    turn: &mut Turn<'_>,
    mut reservation: Reservation,
    by: CancelledBy,
    penalty: i64,
    now: Timestamp,
    refunds_at_day_end: bool,
) -> Reservation {
    let was_confirmed = reservation.status() != Status::Held;
    release_rooms(turn, &reservation, now);
    cancel_open_payment(turn, &reservation);
    set_state(turn, &mut reservation, State::Cancelled { by: Some(by), refund: 0, charges: None });
    record(&mut reservation, now, TimelineEvent::Cancelled);
    if was_confirmed {
        let posting = Posting::at(turn, &reservation, now);
        let charges = Some(posting.cancel(&mut reservation, penalty));
        let refund = refund(turn, &mut reservation, now, refunds_at_day_end);
        reservation.state = State::Cancelled { by: Some(by), refund, charges };
        collect::restart(turn, &mut reservation);
        mail(turn, Occasion::Cancelled, &mut reservation);
        collect::collect(turn, &mut reservation, now);
    } else if reservation.terms.option_until.is_some() && by != CancelledBy::Hotel {
        mail_hotel(turn, Occasion::Cancelled, &reservation);
    }
    save(turn, reservation, now)
}

/// The party that cancels or changes a reservation. Staff count as the guest on their own bookings, unless
/// the request sets a fee.
pub(crate) fn cancelled_by(
    caller: &Principal,
    reservation: &Reservation,
    penalty: Option<Money>,
) -> Result<CancelledBy, Refusal> {
    let is_person = reservation.booker.owner.is_guest();
    let own_booking = is_person && reservation.booker.owner.is(caller.effective_subject());
    if access::is_desk(caller, reservation.hotel) && (!own_booking || penalty.is_some()) {
        return Ok(CancelledBy::Hotel);
    }
    if penalty.is_some() {
        return Err(Refusal::Invalid(InvalidField::FeeNotByHotel));
    }
    // Pages are used by guests, also for bookings that a partner made.
    let is_guest = is_person || caller.as_service().is_some();
    Ok(if is_guest { CancelledBy::Guest } else { CancelledBy::Partner })
}

/// The cancellation deadline of a confirmed reservation. Afterwards the hotel records a no-show or refunds
/// the payment.
pub(super) fn cancellable_until(turn: &Turn<'_>, reservation: &Reservation, by: CancelledBy) -> Timestamp {
    match by {
        CancelledBy::Guest | CancelledBy::Partner => reservation.policy().guest_until,
        CancelledBy::Hotel => {
            let time_zone = zone::in_turn(turn, &reservation.time_zone);
            let times = arrival::times(turn, reservation);
            let check_out = times.check_out.on(reservation.dates().check_out(), &time_zone);
            let booked_on = times.business_date(&time_zone, reservation.created_at());
            reservation.late_entry_cancellable_until(booked_on).map_or(check_out, |late| late.max(check_out))
        }
    }
}

fn held_penalty(requested: Option<Money>) -> Result<i64, Refusal> {
    match requested {
        None | Some(Money { amount: 0, .. }) => Ok(0),
        Some(_) => Err(Refusal::Invalid(InvalidField::FeeOfHold)),
    }
}

fn paid_penalty(
    reservation: &Reservation,
    by: CancelledBy,
    requested: Option<Money>,
    now: Timestamp,
) -> Result<i64, Refusal> {
    let paid = reservation.fee_max();
    match by {
        CancelledBy::Guest | CancelledBy::Partner => Ok(reservation.penalty_at(now)),
        CancelledBy::Hotel => checked_fee(reservation, requested, paid, InvalidField::FeeRange { paid }),
    }
}

/// [`checked_fee`], for giving up nights that cost `difference`.
pub(super) fn fee_within(
    reservation: &Reservation,
    fee: Option<Money>,
    difference: i64,
) -> Result<i64, Refusal> {
    checked_fee(reservation, fee, difference, InvalidField::FeeAboveDifference { difference })
}

/// Validates a fee set by staff, and returns it in minor units (0 if there is none). A fee outside `0..=max`
/// is refused as `too_high`.
fn checked_fee(
    reservation: &Reservation,
    fee: Option<Money>,
    max: i64,
    too_high: InvalidField,
) -> Result<i64, Refusal> {
    let Some(fee) = fee else { return Ok(0) };
    let currency = reservation.currency;
    let increment = currency.rounding_increment();
    Err(Refusal::Invalid(if fee.currency != currency {
        InvalidField::FeeCurrency { currency }
    } else if fee.amount % increment != 0 {
        InvalidField::FeeIncrement { currency, increment }
    } else if !(0..=max).contains(&fee.amount) {
        too_high
    } else {
        return Ok(fee.amount);
    }))
}
