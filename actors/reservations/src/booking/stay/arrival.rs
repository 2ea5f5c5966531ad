//! The front desk: check-in and no-show.

use contracts::reservations::{
    CheckIn, FeeKind, LocalTime, NoShow, Refusal, Reservation, Settlement, State, Status, TimelineEvent,
};
use contracts::scope;
use domain::{HotelTimes, ReservationId, TimeOfDay};
use group::Turn;
use jiff::tz::TimeZone;
use protocol::Timestamp;

use crate::access::require_version;
use crate::booking::dues::collect;
use crate::booking::{find, find_visible, record, release_rooms, save};
use crate::clock::HotelClock;
use crate::folio::Posting;
use crate::folio::refund::refund_overpayment;
use crate::state::{ROOM_TYPES, Timer};
use crate::{Reservations, access, clock, zone};

/// Allowed from the beginning of the check-in date to the hotel's time of check-out on the check-out date. So the guests of a night
/// can also be checked in after midnight.
pub(crate) fn check_in(turn: &mut Turn<'_, Reservations>, request: CheckIn) -> Result<Reservation, Refusal> {
    let (mut reservation, zone, now) =
        find_for_staff(turn, request.reservation, request.expect, Status::Confirmed)?;
    let stay = reservation.dates();
    let from = LocalTime { date: stay.check_in(), time: TimeOfDay::MIDNIGHT };
    let until = LocalTime { date: stay.check_out(), time: times(turn, &reservation).check_out };
    check_time(now, &zone, from, Some(until))?;
    // No writes above this line, no refusals below it.
    reservation.state = State::CheckedIn;
    record(&mut reservation, now, TimelineEvent::CheckedIn);
    Ok(save(turn, reservation, now))
}

/// Allowed from the hotel's time of check-in on, without an end: a night audit may be late. Incurs the cancellation fee at that
/// time, and releases the rooms. The rest is refunded, or an unpaid fee collected, when the hotel's day ends, because until then the no-show can be undone.
pub(crate) fn no_show(turn: &mut Turn<'_, Reservations>, request: NoShow) -> Result<Reservation, Refusal> {
    let (mut reservation, zone, now) =
        find_for_staff(turn, request.reservation, request.expect, Status::Confirmed)?;
    let from = LocalTime { date: reservation.dates().check_in(), time: times(turn, &reservation).check_in };
    check_time(now, &zone, from, None)?;
    // No writes above this line, no refusals below it.
    release_rooms(turn, &reservation, now);
    let fee = reservation.penalty_at(now);
    let final_at = times(turn, &reservation).end_of_day(&zone, now);
    let settlement = Settlement::before(&reservation.folio);
    Posting::at(turn, &reservation, now).void_stay(&mut reservation, FeeKind::NoShow, fee);
    reservation.state = State::NoShow { final_at, settlement };
    refund_at(turn, &mut reservation, final_at);
    collect::restart(turn, &mut reservation);
    collect::schedule(turn, &reservation, now);
    record(&mut reservation, now, TimelineEvent::NoShow);
    Ok(save(turn, reservation, now))
}

/// Schedules the refund of an overpayment for the time when its cause can no longer be undone.
pub(super) fn refund_at(turn: &mut Turn<'_, Reservations>, reservation: &mut Reservation, at: Timestamp) {
    if reservation.totals().refundable > 0
        && let Some(settlement) = reservation.state.settlement_mut()
    {
        settlement.refund_due_at = Some(at);
        HotelClock::of(turn, reservation.hotel).schedule(
            turn,
            at,
            reservation.id,
            Timer::SendRefund(reservation.id),
        );
    }
}

/// Sends the refund of a no-show or an early departure.
pub(crate) fn send_refund(turn: &mut Turn<'_, Reservations>, id: ReservationId) {
    let Some(mut reservation) = find(turn, id) else { return };
    // It may have been undone, and recorded again with a timer of its own.
    let now = clock::now(turn, reservation.hotel);
    let Some(settlement) = reservation.state.settlement_mut() else { return };
    if settlement.refund_due_at.take_if(|due_at| *due_at <= now).is_none() {
        return;
    }
    let since = settlement.lines_before as usize;
    refund_overpayment(turn, &mut reservation, since);
    save(turn, reservation, now);
}

/// Refuses times before `from`, and from `until` on.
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

/// The times that the hotel states now.
pub(crate) fn times(turn: &Turn<'_, Reservations>, reservation: &Reservation) -> HotelTimes {
    turn.get(&ROOM_TYPES, &reservation.room_type()).expect("a reservation's room type is never removed").times
}

/// The reservation, the hotel's time zone and the time there, for staff of the hotel. For guests the reservation does not exist.
pub(crate) fn find_for_staff(
    turn: &Turn<'_, Reservations>,
    id: ReservationId,
    expect: Option<u32>,
    required: Status,
) -> Result<(Reservation, TimeZone, Timestamp), Refusal> {
    let reservation = find_visible(turn, id)?;
    access::require(turn.caller(), reservation.hotel, scope::DESK_WRITE)?;
    require_version(reservation.version, expect)?;
    if reservation.status() != required {
        return Err(Refusal::WrongStatus { status: reservation.status() });
    }
    let facts =
        turn.get(&ROOM_TYPES, &reservation.room_type()).expect("a reservation's room type is never removed");
    let now = clock::now(turn, reservation.hotel);
    Ok((reservation, zone::in_turn(turn, &facts.time_zone), now))
}
