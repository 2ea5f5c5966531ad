//! The front desk: check-in and no-show.

use contracts::reservations::{
    CheckIn, FeeKind, LocalTime, NoShow, Refusal, Reservation, Settlement, Status, Stay, StayState,
    TimelineEvent,
};
use domain::{HotelTimes, ReservationId, TimeOfDay};
use jiff::tz::TimeZone;
use protocol::Timestamp;

use super::choice::{Hours, choose, each, open_with_hours, record_each};
use super::invite_to_review;
use crate::booking::dues::collect;
use crate::booking::dues::credit::within_rights;
use crate::booking::{end_pending_change, save};
use crate::books::losses;
use crate::books::state::HELD_CHARGES;
use crate::folio::refund::refund_overpayment;
use crate::folio::{Posting, split};
use crate::frame::clock;
use crate::inventory::room_nights;
use crate::records::ROOM_TYPES;
use crate::records::timer::Timer;
use crate::{Turn, frame};

/// Checks guests in, from the start of the check-in date until check-out time on the check-out date. This
/// lets a one-night guest check in after midnight.
#[group::handler]
fn check_in(turn: &mut Turn<'_>, request: CheckIn) -> Result<Reservation, Refusal> {
    let (mut reservation, Hours { now, zone, times, .. }) = open_with_hours(turn, &request)?;
    let stays = choose(&reservation, request.stay, |stay| {
        let from = LocalTime { date: stay.check_in(), time: TimeOfDay::MIDNIGHT };
        let until = LocalTime { date: stay.check_out(), time: times.check_out };
        (stay.state == StayState::Expected).then(|| check_time(now, &zone, from, Some(until)))
    })?;
    // No writes above this line, no refusals below it.
    each(&mut reservation, &stays).for_each(|stay| stay.state = StayState::InHouse);
    record_each(&mut reservation, &stays, now, TimelineEvent::CheckedIn);
    Ok(save(turn, reservation, now))
}

/// Records a no-show, at any time from check-in time onwards, because the night audit may be late. Posts the
/// cancellation fee that applies now, and releases the rooms. The balance is refunded or collected at the end
/// of the business day, because until then the no-show can be undone.
pub(crate) fn no_show(turn: &mut Turn<'_>, request: NoShow) -> Result<Reservation, Refusal> {
    let (mut reservation, Hours { now, zone, times, .. }) = open_with_hours(turn, &request)?;
    let stays = choose(&reservation, request.stay, |stay| {
        let from = LocalTime { date: stay.check_in(), time: times.check_in };
        (stay.state == StayState::Expected).then(|| check_time(now, &zone, from, None))
    })?;
    // No writes above this line, no refusals below it.
    mark_no_show(turn, &mut reservation, &stays, (now, times.end_of_day(&zone, now)), true);
    Ok(save(turn, reservation, now))
}

/// Makes no-shows of expected stays, which can be undone until `final_at`. Returns the fee of their policies, which is posted only with
/// `takes_fee`, and only as far as it can be kept.
pub(in crate::booking) fn mark_no_show(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    stays: &[u16],
    (now, final_at): (Timestamp, Timestamp),
    takes_fee: bool,
) -> i64 {
    end_pending_change(turn, reservation, now);
    split::before_ending(reservation, stays);
    let before = room_nights::of_reservation(reservation);
    let departure = reservation.departure();
    let is_chosen = |stay: &Stay| stays.contains(&stay.number);
    let parts = reservation.parts.iter().filter(|part| reservation.stays_of(part).any(is_chosen));
    let by_policy: i64 = parts.map(|part| reservation.fee_quote_of(part).penalty_at(now)).sum();
    let fee = if takes_fee { by_policy.min(reservation.policy_fee_max()) } else { 0 };
    let lines_before = reservation.folio.lines.len();
    each(reservation, stays)
        .for_each(|stay| stay.state = StayState::NoShow { final_at, settlement: Settlement::default() });
    room_nights::update(turn, reservation, &before, now);
    let posting = Posting::at(turn, reservation, now);
    if reservation.status() == Status::NoShow {
        posting.void_stay(reservation, FeeKind::NoShow, fee);
        collect::restart(turn, reservation);
    } else {
        posting.shorten(reservation, FeeKind::NoShow, fee);
    }
    settle(reservation, stays, lines_before, final_at);
    schedule_refund_and_review(turn, reservation, departure);
    collect::schedule(turn, reservation, now);
    record_each(reservation, stays, now, TimelineEvent::NoShow);
    by_policy
}

/// Records the folio lines after the first `lines_before` as the settlement of these stays. An overpayment is
/// refunded at `final_at`, when the action can no longer be undone.
pub(super) fn settle(reservation: &mut Reservation, stays: &[u16], lines_before: usize, final_at: Timestamp) {
    let settled = Settlement {
        lines_before: lines_before as u32,
        lines_after: reservation.folio.lines.len() as u32,
        refund_due_at: (reservation.totals().refundable > 0).then_some(final_at),
    };
    each(reservation, stays)
        .filter_map(|stay| stay.state.settlement_mut())
        .for_each(|settlement| *settlement = settled);
}

/// Schedules the refund, and reschedules the review invitation if the reservation now ends before
/// `departure`.
pub(super) fn schedule_refund_and_review(
    turn: &mut Turn<'_>,
    reservation: &Reservation,
    departure: domain::Date,
) {
    if reservation.departure() < departure {
        invite_to_review::schedule(turn, reservation);
    }
    let times = reservation.stays.iter().filter_map(|stay| stay.state.settlement()?.refund_due_at);
    if let Some(at) = times.max() {
        clock::schedule(turn, reservation, at, Timer::SendRefund);
    }
}

/// Sends the refunds that have waited for the end of a day.
pub(crate) fn send_refund(turn: &mut Turn<'_>, id: ReservationId) {
    let Some((mut reservation, now)) = frame::load(turn, id) else { return };
    // Staff may have paid it out, or taken the action back, while the server was off.
    let held = (reservation.hotel, id);
    if losses::charges_wait(turn, reservation.hotel) {
        if reservation.refund_due_at().is_some_and(|at| at <= now) {
            turn.put(&HELD_CHARGES, &held, &());
        }
        return;
    }
    let settlements = reservation.stays.iter_mut().filter_map(|stay| stay.state.settlement_mut());
    let times = settlements
        .map(|settlement| &mut settlement.refund_due_at)
        .chain([&mut reservation.billing.refund_due_at]);
    // The action may have been undone, or undone and recorded again with a new timer.
    let due = times.filter_map(|due_at| due_at.take_if(|at| *at <= now)).count();
    if due == 0 {
        return;
    }
    // If nobody has answered for the outage, the credit is a task.
    if !turn.has(&HELD_CHARGES, &held) {
        refund_overpayment(turn, &mut reservation);
    }
    save(turn, reservation, now);
}

/// Refuses unless `from <= now < until`.
fn check_time(
    now: Timestamp,
    zone: &TimeZone,
    from: LocalTime,
    until: Option<LocalTime>,
) -> Result<(), Refusal> {
    let at = |local: LocalTime| local.time.on(local.date, zone);
    if now >= at(from) && until.is_none_or(|until| now < at(until)) {
        return Ok(());
    }
    Err(Refusal::OutsideHours { from, until })
}

/// The hotel's current check-in, check-out and end-of-day times.
pub(crate) fn times(turn: &Turn<'_>, reservation: &Reservation) -> HotelTimes {
    turn.get(&ROOM_TYPES, &reservation.room_type()).expect("a reservation's room type is never removed").times
}

#[group::handler]
fn no_show_within_rights(turn: &mut Turn<'_>, request: NoShow) -> Result<Reservation, Refusal> {
    within_rights(turn, request.reservation, |turn| no_show(turn, request))
}
