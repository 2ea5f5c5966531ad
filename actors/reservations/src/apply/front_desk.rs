//! The front desk: check-in, check-out and no-show.

use contracts::HotelTask;
use contracts::reservations::{
    CheckIn, CheckOut, LocalTime, NoShow, Refusal, Reservation, Status, TimelineEvent,
};
use domain::{HotelTimes, ReservationId, Stay, TimeOfDay};
use group::Turn;
use jiff::tz::TimeZone;
use protocol::Timestamp;

use super::{find, find_visible, invite_to_review, record, release_nights, release_rooms, save, settle};
use crate::clock::HotelClock;
use crate::state::{ROOMS, Timer};
use crate::{Reservations, access, clock, zone};

/// Allowed from the beginning of the check-in date to the hotel's time of check-out on the check-out date. So the guests of a night
/// can also be checked in after midnight.
pub(super) fn check_in(turn: &mut Turn<'_, Reservations>, request: CheckIn) -> Result<Reservation, Refusal> {
    let (reservation, zone, now) = find_for_staff(turn, request.reservation, Status::Confirmed)?;
    let stay = reservation.stay();
    let from = LocalTime { date: stay.check_in(), time: TimeOfDay::MIDNIGHT };
    let until = LocalTime { date: stay.check_out(), time: times(turn, &reservation).check_out };
    check_time(now, &zone, from, Some(until))?;
    // No writes above this line, no refusals below it.
    Ok(set_status(turn, reservation, Status::CheckedIn, TimelineEvent::CheckedIn, now))
}

/// Releases the nights that are left. The price stays the same: staff decides about a refund. After the stay also allowed for a
/// confirmed reservation, whose check-in was not recorded.
pub(super) fn check_out(
    turn: &mut Turn<'_, Reservations>,
    request: CheckOut,
) -> Result<Reservation, Refusal> {
    let found = find_for_staff(turn, request.reservation, Status::CheckedIn);
    let (mut reservation, departed_on, now) = match found {
        Ok((reservation, zone, now)) => {
            // The time zone of the hotel may have been corrected since check-in.
            let departed_on = zone::today(&zone, now).max(reservation.stay().check_in());
            (reservation, departed_on, now)
        }
        Err(Refusal::WrongStatus { status: Status::Confirmed }) => {
            let (reservation, zone, now) = find_for_staff(turn, request.reservation, Status::Confirmed)?;
            let departed_on = reservation.stay().check_out();
            if now < times(turn, &reservation).check_out.on(departed_on, &zone) {
                return Err(Refusal::WrongStatus { status: Status::Confirmed });
            }
            (reservation, departed_on, now)
        }
        Err(refusal) => return Err(refusal),
    };
    // No writes above this line, no refusals below it.
    let stay = reservation.stay();
    reservation.departed_on = Some(departed_on);
    reservation.status = Status::CheckedOut;
    record(&mut reservation, now, TimelineEvent::CheckedOut);
    if let Ok(unused) = Stay::new(departed_on, stay.check_out()) {
        release_nights(turn, &reservation, unused, now);
        record(&mut reservation, now, TimelineEvent::DepartedEarly);
        invite_to_review::schedule(turn, &reservation);
    }
    Ok(save(turn, reservation, now))
}

/// Allowed from the hotel's time of check-in on, without an end: a night audit may be late. Incurs the cancellation fee at that
/// time, and releases the rooms. The rest is refunded when the hotel's day ends, because until then the no-show can be undone.
pub(super) fn no_show(turn: &mut Turn<'_, Reservations>, request: NoShow) -> Result<Reservation, Refusal> {
    let (mut reservation, zone, now) = find_for_staff(turn, request.reservation, Status::Confirmed)?;
    let from = LocalTime { date: reservation.stay().check_in(), time: times(turn, &reservation).check_in };
    check_time(now, &zone, from, None)?;
    // No writes above this line, no refusals below it.
    // No fee can be kept from an unpaid amount.
    reservation.penalty = reservation.penalty_at(now).min(reservation.paid());
    release_rooms(turn, &reservation, now);
    let due_at = times(turn, &reservation).end_of_day(&zone, now);
    reservation.no_show_final_at = Some(due_at);
    if reservation.paid() - reservation.refunded > reservation.penalty {
        reservation.refund_due_at = Some(due_at);
        let clock = HotelClock::of(turn, reservation.hotel());
        clock.schedule(turn, due_at, reservation.id, Timer::SettleNoShow(reservation.id));
    }
    Ok(set_status(turn, reservation, Status::NoShow, TimelineEvent::NoShow, now))
}

/// Sends the refund of a no-show.
pub(crate) fn settle_no_show(turn: &mut Turn<'_, Reservations>, id: ReservationId) {
    let Some(mut reservation) = find(turn, id) else { return };
    // The no-show may have been undone, and recorded again with a timer of its own.
    let now = clock::now(turn, reservation.hotel());
    if reservation.refund_due_at.is_none_or(|due_at| due_at > now) {
        return;
    }
    reservation.refund_due_at = None;
    let penalty = reservation.penalty;
    settle(turn, &mut reservation, penalty);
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
pub(super) fn times(turn: &Turn<'_, Reservations>, reservation: &Reservation) -> HotelTimes {
    turn.get(&ROOMS, &reservation.room_type()).expect("a reservation's room type is never removed").times
}

/// The reservation, the hotel's time zone and the time there, for staff of the hotel. For guests the reservation does not exist.
pub(super) fn find_for_staff(
    turn: &Turn<'_, Reservations>,
    id: ReservationId,
    required: Status,
) -> Result<(Reservation, TimeZone, Timestamp), Refusal> {
    let reservation = find_visible(turn, id)?;
    access::require(turn.caller(), reservation.hotel(), HotelTask::Bookings)?;
    if reservation.status != required {
        return Err(Refusal::WrongStatus { status: reservation.status });
    }
    let facts =
        turn.get(&ROOMS, &reservation.room_type()).expect("a reservation's room type is never removed");
    let now = clock::now(turn, reservation.hotel());
    Ok((reservation, zone::in_turn(turn, &facts.time_zone), now))
}

pub(super) fn set_status(
    turn: &mut Turn<'_, Reservations>,
    mut reservation: Reservation,
    status: Status,
    event: TimelineEvent,
    now: Timestamp,
) -> Reservation {
    reservation.status = status;
    record(&mut reservation, now, event);
    save(turn, reservation, now)
}
